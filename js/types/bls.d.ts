// @ts-nocheck
/**
 * BigInt takes more time for some numbers than for others, so this multiplies by two random parts of the secret.
 * @template {{multiply(factor: bigint): Point, add(other: Point): Point}} Point
 * @param {Point} point
 * @param {bigint} secret
 */
export function multiplyBlinded<Point extends {
    multiply(factor: bigint): Point;
    add(other: Point): Point;
}>(point: Point, secret: bigint): Point;
/**
 * @param {string} hex the key that the caller trusts; from a file, it may have a byte order mark and a line end
 * @throws {TypeError} since a bad key says nothing about a document
 */
export function trustedKey(hex: string): Key;
export function decodeG1(bytes: Uint8Array): import("@noble/curves/abstract/weierstrass").WeierstrassPoint<bigint> | null;
export function decodeG2(bytes: Uint8Array): import("@noble/curves/abstract/weierstrass").WeierstrassPoint<import("@noble/curves/abstract/tower").Fp2> | null;
export function hashToG1(message: Uint8Array): PointG1;
export function encodePairing({ c0, c1 }: typeof Fp12.ONE): Uint8Array<ArrayBufferLike>;
export function randomScalar(): bigint;
export class Key {
    /** @param {Uint8Array | null} bytes */
    static from(bytes: Uint8Array | null): Key | null;
    /**
     * @param {Uint8Array} bytes
     * @param {PointG2} point
     */
    constructor(bytes: Uint8Array, point: PointG2);
    bytes: Uint8Array<ArrayBufferLike>;
    hex: string;
    point: import("@noble/curves/abstract/weierstrass").WeierstrassPoint<import("@noble/curves/abstract/tower").Fp2>;
    /**
     * @param {Uint8Array} message
     * @param {Uint8Array} signature
     */
    signed(message: Uint8Array, signature: Uint8Array): boolean;
}
export type PointG1 = typeof G1.Point.BASE;
export type PointG2 = typeof G2.Point.BASE;
declare const Fp12: import("@noble/curves/abstract/tower").Fp12Bls;
declare const G1: {
    Point: import("@noble/curves/abstract/weierstrass").WeierstrassPointCons<bigint>;
} & import("@noble/curves/abstract/hash-to-curve").H2CHasherBase<bigint> & {
    encodeToCurve: import("@noble/curves/abstract/hash-to-curve").H2CMethod<bigint>;
    mapToCurve: import("@noble/curves/abstract/hash-to-curve").MapMethod<bigint>;
    defaults: import("@noble/curves/abstract/hash-to-curve").H2COpts & {
        encodeDST?: import("@noble/curves/abstract/hash-to-curve").UnicodeOrBytes;
    };
} & import("@noble/curves/abstract/weierstrass").CurvePointsRes<bigint>;
declare const G2: {
    Point: import("@noble/curves/abstract/weierstrass").WeierstrassPointCons<import("@noble/curves/abstract/tower").Fp2>;
} & import("@noble/curves/abstract/hash-to-curve").H2CHasherBase<import("@noble/curves/abstract/tower").Fp2> & {
    encodeToCurve: import("@noble/curves/abstract/hash-to-curve").H2CMethod<import("@noble/curves/abstract/tower").Fp2>;
    mapToCurve: import("@noble/curves/abstract/hash-to-curve").MapMethod<import("@noble/curves/abstract/tower").Fp2>;
    defaults: import("@noble/curves/abstract/hash-to-curve").H2COpts & {
        encodeDST?: import("@noble/curves/abstract/hash-to-curve").UnicodeOrBytes;
    };
} & import("@noble/curves/abstract/weierstrass").CurvePointsRes<import("@noble/curves/abstract/tower").Fp2>;
export {};
