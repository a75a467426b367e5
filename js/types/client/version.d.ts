// @ts-nocheck
/** That of the daemon with which this library is released. */
export declare const version = "0.4.1";
