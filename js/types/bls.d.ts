// @ts-nocheck
declare const { G1, G2, fields: { Fp12, Fr } }: import("@noble/curves/abstract/bls").CurveFn;
export type PointG1 = typeof G1.Point.BASE;
export type PointG2 = typeof G2.Point.BASE;
/** @param {Uint8Array} bytes */
export declare const decodeG1: (bytes: Uint8Array) => import("@noble/curves/abstract/weierstrass").WeierstrassPoint<bigint> | null;
/** @param {Uint8Array} bytes */
export declare const decodeG2: (bytes: Uint8Array) => import("@noble/curves/abstract/weierstrass").WeierstrassPoint<import("@noble/curves/abstract/tower").Fp2> | null;
/** @param {Uint8Array} message */
export declare const hashToG1: (message: Uint8Array) => PointG1;
/** @param {typeof Fp12.ONE} pairing */
export declare const encodePairing: ({ c0, c1 }: typeof Fp12.ONE) => Uint8Array<ArrayBufferLike>;
/** @returns {bigint} from 1 to the order of the groups minus 1 */
export declare const randomScalar: () => bigint;
/**
 * BigInt takes more time for some numbers than for others, so this multiplies by two random parts of the secret.
 * @template {{multiply(factor: bigint): Point, add(other: Point): Point}} Point
 * @param {Point} point
 * @param {bigint} secret
 */
export declare function multiplyBlinded<Point extends {
    multiply(factor: bigint): Point;
    add(other: Point): Point;
}>(point: Point, secret: bigint): Point;
export declare class Key {
    bytes: Uint8Array<ArrayBufferLike>;
    hex: string;
    point: import("@noble/curves/abstract/weierstrass").WeierstrassPoint<import("@noble/curves/abstract/tower").Fp2>;
    /**
     * @param {Uint8Array} bytes
     * @param {PointG2} point
     */
    constructor(bytes: Uint8Array, point: PointG2);
    /** @param {Uint8Array | null} bytes */
    static from(bytes: Uint8Array | null): Key | null;
    /**
     * @param {Uint8Array} message
     * @param {Uint8Array} signature
     */
    signed(message: Uint8Array, signature: Uint8Array): boolean;
}
/**
 * @param {string} hex the key that the caller trusts; from a file, it may have a byte order mark and a line end
 * @throws {TypeError} since a bad key says nothing about a document
 */
export declare function trustedKey(hex: string): Key;
export {};
