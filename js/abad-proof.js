/*! abad-proof, under the Apache License 2.0. Generated from js/src by make bundle; do not edit. It contains:

@noble/ciphers 1.3.0

The MIT License (MIT)

Copyright (c) 2022 Paul Miller (https://paulmillr.com)
Copyright (c) 2016 Thomas Pornin <pornin@bolet.org>

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the “Software”), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED “AS IS”, WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE.

@noble/curves 1.9.7

The MIT License (MIT)

Copyright (c) 2022 Paul Miller (https://paulmillr.com)

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the “Software”), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED “AS IS”, WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE.

@noble/hashes 1.8.0

The MIT License (MIT)

Copyright (c) 2022 Paul Miller (https://paulmillr.com)

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the “Software”), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED “AS IS”, WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE.
*/
var pt=class extends Error{name="ProofError";otherSigner=!1;constructor(t,r){super(`step ${t}: ${r}`),this.step=t,this.reason=r}};function S(e,t,r){if(!e)throw new pt(
t,r)}function tt(e,t){let[r,n,o]=e;if(!(t<=1&&Number.isInteger(n)&&(Array.isArray(o)?o[n]===r:r===void 0&&o===void 0))&&[...e].slice(t).some(i=>i!==void 0))throw new TypeError(
`too many arguments: this call takes ${t>0?`at most ${t}`:"none"}`)}function Ho(e){return e===null||Object.hasOwn(e,"isPrototypeOf")?[]:[...Object.entries(Object.
getOwnPropertyDescriptors(e)).filter(([,{enumerable:r,get:n}])=>r||n).map(([r])=>r),...Ho(Object.getPrototypeOf(e))]}function In(e,t){let r=Object.keys(t).join(
", "),n={};if(!/^\[object (Object|Module)\]$/.test(Object.prototype.toString.call(e)))throw new TypeError(`the options are not a plain object like {${r}}`);for(let o of new Set(
Ho(Object(e)))){if(!Object.hasOwn(t,o))throw new TypeError(`unknown option${/^\w{1,20}$/.test(o)?" "+o:""}: this call takes ${r}`);let s=Object(e)[o],i=s===void 0?
void 0:t[o](s,o);i!==void 0&&(n[o]=i)}return n}var oe=e=>(t,r)=>t===null?void 0:e(t,r),Mo=oe((e,t)=>{if(typeof e!="boolean")throw new TypeError(`${t} is neither\
 true nor false`);return e}),$f=oe((e,t)=>{let{aborted:r,addEventListener:n}=Object(e);if(typeof r!="boolean"||typeof n!="function")throw new TypeError(`${t} is\
 not an AbortSignal`);return e}),se=e=>(t,r)=>{if(!Number.isSafeInteger(t)||Number(t)<e)throw new TypeError(`${r} is not an integer from ${e} on`);return t},tc=/^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d)?)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)?)?$/i,
ec=1e11;function nc(e){let[,t,r,n="",o=""]=tc.exec(e)??[];if(!t){let i=new Date(e);return e===i.toUTCString()||e===i.toString()?i.getTime():NaN}if(new Date(t).getUTCDate()!==
Number(t.slice(-2)))return NaN;let s=Number(n.slice(0,3).padEnd(3,"0"))+Number(/[1-9]/.test(n.slice(3)));return Date.parse(r?`${t}T${r}${o.toUpperCase()}`:t)+s}
var nn=oe((e,t)=>{let r=NaN;typeof e=="string"?r=nc(e.trim()):typeof e=="number"&&(e===0||e>=ec)?r=e:Object.prototype.toString.call(e)==="[object Date]"&&(r=Number(
e));let n=new Date(r),o=n.getUTCFullYear();if(!(o>=0&&o<=9999))throw new TypeError(`${t} is not a valid Date, Unix milliseconds, or a text like "2027-01-31" or \
"2027-01-31T12:00:00Z"`);return n});var Se=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function Ct(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function wr(e){if(!Number.isSafeInteger(e)||e<0)throw new Error(
"positive integer expected, got "+e)}function W(e,...t){if(!Ct(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("U\
int8Array expected of length "+t+", got length="+e.length)}function Br(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function Co(e,t){W(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function _e(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function kn(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function ft(e,t){return e<<32-t|
e>>>t}var Po=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",rc=Array.from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function z(e){
if(W(e),Po)return e.toHex();let t="";for(let r=0;r<e.length;r++)t+=rc[e[r]];return t}var Kt={_0:48,_9:57,A:65,F:70,a:97,f:102};function Do(e){if(e>=Kt._0&&e<=Kt.
_9)return e-Kt._0;if(e>=Kt.A&&e<=Kt.F)return e-(Kt.A-10);if(e>=Kt.a&&e<=Kt.f)return e-(Kt.a-10)}function Ae(e){if(typeof e!="string")throw new Error("hex string\
 expected, got "+typeof e);if(Po)return Uint8Array.fromHex(e);let t=e.length,r=t/2;if(t%2)throw new Error("hex string expected, got unpadded hex of length "+t);
let n=new Uint8Array(r);for(let o=0,s=0;o<r;o++,s+=2){let i=Do(e.charCodeAt(s)),c=Do(e.charCodeAt(s+1));if(i===void 0||c===void 0){let a=e[s]+e[s+1];throw new Error(
'hex string expected, got non-hex character "'+a+'" at index '+s)}n[o]=i*16+c}return n}function Pt(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function Er(e){return typeof e=="string"&&(e=Pt(e)),W(e),e}function V(...e){let t=0;for(let n=0;n<e.length;n++){let o=e[n];W(o),t+=o.length}let r=new Uint8Array(t);for(let n=0,o=0;n<e.length;n++){let s=e[n];r.set(s,o),o+=
s.length}return r}var Tn=class{};function vr(e){let t=n=>e().update(Er(n)).digest(),r=e();return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=()=>e(),t}function ie(e=32){if(Se&&typeof Se.getRandomValues=="function")return Se.getRandomValues(new Uint8Array(e));if(Se&&typeof Se.randomBytes=="function")return Uint8Array.
from(Se.randomBytes(e));throw new Error("crypto.getRandomValues must be defined")}function oc(e,t,r,n){if(typeof e.setBigUint64=="function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),c=Number(r&s),a=n?
4:0,f=n?0:4;e.setUint32(t+a,i,n),e.setUint32(t+f,c,n)}function Go(e,t,r){return e&t^~e&r}function Zo(e,t,r){return e&t^e&r^t&r}var rn=class extends Tn{constructor(t,r,n,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=t,this.outputLen=r,this.padOffset=n,this.isLE=o,this.buffer=new Uint8Array(t),
this.view=kn(this.buffer)}update(t){Br(this),t=Er(t),W(t);let{view:r,buffer:n,blockLen:o}=this,s=t.length;for(let i=0;i<s;){let c=Math.min(o-this.pos,s-i);if(c===
o){let a=kn(t);for(;o<=s-i;i+=o)this.process(a,i);continue}n.set(t.subarray(i,i+c),this.pos),this.pos+=c,i+=c,this.pos===o&&(this.process(r,0),this.pos=0)}return this.
length+=t.length,this.roundClean(),this}digestInto(t){Br(this),Co(t,this),this.finished=!0;let{buffer:r,view:n,blockLen:o,isLE:s}=this,{pos:i}=this;r[i++]=128,_e(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(n,0),i=0);for(let d=i;d<o;d++)r[d]=0;oc(n,o-8,BigInt(this.length*8),s),this.process(n,0);let c=kn(t),
a=this.outputLen;if(a%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let f=a/4,l=this.get();if(f>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let d=0;d<f;d++)c.setUint32(4*d,l[d],s)}digest(){let{buffer:t,outputLen:r}=this;this.digestInto(t);let n=t.slice(0,r);return this.destroy(),
n}_cloneInto(t){t||(t=new this.constructor),t.set(...this.get());let{blockLen:r,buffer:n,length:o,finished:s,destroyed:i,pos:c}=this;return t.destroyed=i,t.finished=
s,t.length=o,t.pos=c,o%r&&t.buffer.set(n),t}clone(){return this._cloneInto()}},Vt=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var ct=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var Nn=BigInt(4294967295),Fo=BigInt(32);function sc(e,t=!1){return t?{h:Number(e&Nn),l:Number(e>>Fo&Nn)}:{h:Number(e>>Fo&Nn)|0,l:Number(e&Nn)|0}}function jo(e,t=!1){
let r=e.length,n=new Uint32Array(r),o=new Uint32Array(r);for(let s=0;s<r;s++){let{h:i,l:c}=sc(e[s],t);[n[s],o[s]]=[i,c]}return[n,o]}var Sr=(e,t,r)=>e>>>r,_r=(e,t,r)=>e<<32-r|t>>>r,Oe=(e,t,r)=>e>>>r|t<<32-r,Ie=(e,t,r)=>e<<32-r|t>>>r,on=(e,t,r)=>e<<64-r|t>>>r-32,sn=(e,t,r)=>e>>>r-32|t<<64-r;function Gt(e,t,r,n){let o=(t>>>0)+(n>>>0);return{h:e+r+(o/2**32|0)|0,l:o|0}}var Ko=(e,t,r)=>(e>>>0)+(t>>>0)+(r>>>0),Vo=(e,t,r,n)=>t+r+n+(e/2**32|0)|0,zo=(e,t,r,n)=>(e>>>
0)+(t>>>0)+(r>>>0)+(n>>>0),$o=(e,t,r,n,o)=>t+r+n+o+(e/2**32|0)|0,Yo=(e,t,r,n,o)=>(e>>>0)+(t>>>0)+(r>>>0)+(n>>>0)+(o>>>0),Xo=(e,t,r,n,o,s)=>t+r+n+o+s+(e/2**32|0)|
0;var cc=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),ce=new Uint32Array(64),Ar=class extends rn{constructor(t=32){super(64,t,8,!1),this.A=Vt[0]|0,this.B=Vt[1]|
0,this.C=Vt[2]|0,this.D=Vt[3]|0,this.E=Vt[4]|0,this.F=Vt[5]|0,this.G=Vt[6]|0,this.H=Vt[7]|0}get(){let{A:t,B:r,C:n,D:o,E:s,F:i,G:c,H:a}=this;return[t,r,n,o,s,i,c,
a]}set(t,r,n,o,s,i,c,a){this.A=t|0,this.B=r|0,this.C=n|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=c|0,this.H=a|0}process(t,r){for(let d=0;d<16;d++,r+=4)ce[d]=t.getUint32(
r,!1);for(let d=16;d<64;d++){let u=ce[d-15],h=ce[d-2],b=ft(u,7)^ft(u,18)^u>>>3,g=ft(h,17)^ft(h,19)^h>>>10;ce[d]=g+ce[d-7]+b+ce[d-16]|0}let{A:n,B:o,C:s,D:i,E:c,F:a,
G:f,H:l}=this;for(let d=0;d<64;d++){let u=ft(c,6)^ft(c,11)^ft(c,25),h=l+u+Go(c,a,f)+cc[d]+ce[d]|0,g=(ft(n,2)^ft(n,13)^ft(n,22))+Zo(n,o,s)|0;l=f,f=a,a=c,c=i+h|0,
i=s,s=o,o=n,n=h+g|0}n=n+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,c=c+this.E|0,a=a+this.F|0,f=f+this.G|0,l=l+this.H|0,this.set(n,o,s,i,c,a,f,l)}roundClean(){
_e(ce)}destroy(){this.set(0,0,0,0,0,0,0,0),_e(this.buffer)}};var Wo=jo(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(e=>BigInt(e))),ac=Wo[0],fc=Wo[1],ae=new Uint32Array(80),fe=new Uint32Array(
80),Or=class extends rn{constructor(t=64){super(128,t,16,!1),this.Ah=ct[0]|0,this.Al=ct[1]|0,this.Bh=ct[2]|0,this.Bl=ct[3]|0,this.Ch=ct[4]|0,this.Cl=ct[5]|0,this.
Dh=ct[6]|0,this.Dl=ct[7]|0,this.Eh=ct[8]|0,this.El=ct[9]|0,this.Fh=ct[10]|0,this.Fl=ct[11]|0,this.Gh=ct[12]|0,this.Gl=ct[13]|0,this.Hh=ct[14]|0,this.Hl=ct[15]|0}get(){
let{Ah:t,Al:r,Bh:n,Bl:o,Ch:s,Cl:i,Dh:c,Dl:a,Eh:f,El:l,Fh:d,Fl:u,Gh:h,Gl:b,Hh:g,Hl:x}=this;return[t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,x]}set(t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,x){
this.Ah=t|0,this.Al=r|0,this.Bh=n|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=c|0,this.Dl=a|0,this.Eh=f|0,this.El=l|0,this.Fh=d|0,this.Fl=u|0,this.Gh=h|0,this.
Gl=b|0,this.Hh=g|0,this.Hl=x|0}process(t,r){for(let m=0;m<16;m++,r+=4)ae[m]=t.getUint32(r),fe[m]=t.getUint32(r+=4);for(let m=16;m<80;m++){let B=ae[m-15]|0,_=fe[m-
15]|0,I=Oe(B,_,1)^Oe(B,_,8)^Sr(B,_,7),T=Ie(B,_,1)^Ie(B,_,8)^_r(B,_,7),U=ae[m-2]|0,E=fe[m-2]|0,A=Oe(U,E,19)^on(U,E,61)^Sr(U,E,6),R=Ie(U,E,19)^sn(U,E,61)^_r(U,E,6),
k=zo(T,R,fe[m-7],fe[m-16]),w=$o(k,I,A,ae[m-7],ae[m-16]);ae[m]=w|0,fe[m]=k|0}let{Ah:n,Al:o,Bh:s,Bl:i,Ch:c,Cl:a,Dh:f,Dl:l,Eh:d,El:u,Fh:h,Fl:b,Gh:g,Gl:x,Hh:p,Hl:y}=this;
for(let m=0;m<80;m++){let B=Oe(d,u,14)^Oe(d,u,18)^on(d,u,41),_=Ie(d,u,14)^Ie(d,u,18)^sn(d,u,41),I=d&h^~d&g,T=u&b^~u&x,U=Yo(y,_,T,fc[m],fe[m]),E=Xo(U,p,B,I,ac[m],
ae[m]),A=U|0,R=Oe(n,o,28)^on(n,o,34)^on(n,o,39),k=Ie(n,o,28)^sn(n,o,34)^sn(n,o,39),w=n&s^n&c^s&c,v=o&i^o&a^i&a;p=g|0,y=x|0,g=h|0,x=b|0,h=d|0,b=u|0,{h:d,l:u}=Gt(
f|0,l|0,E|0,A|0),f=c|0,l=a|0,c=s|0,a=i|0,s=n|0,i=o|0;let N=Ko(A,k,v);n=Vo(N,E,R,w),o=N|0}({h:n,l:o}=Gt(this.Ah|0,this.Al|0,n|0,o|0)),{h:s,l:i}=Gt(this.Bh|0,this.
Bl|0,s|0,i|0),{h:c,l:a}=Gt(this.Ch|0,this.Cl|0,c|0,a|0),{h:f,l}=Gt(this.Dh|0,this.Dl|0,f|0,l|0),{h:d,l:u}=Gt(this.Eh|0,this.El|0,d|0,u|0),{h,l:b}=Gt(this.Fh|0,this.
Fl|0,h|0,b|0),{h:g,l:x}=Gt(this.Gh|0,this.Gl|0,g|0,x|0),{h:p,l:y}=Gt(this.Hh|0,this.Hl|0,p|0,y|0),this.set(n,o,s,i,c,a,f,l,d,u,h,b,g,x,p,y)}roundClean(){_e(ae,fe)}destroy(){
_e(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var cn=vr(()=>new Ar);var Te=vr(()=>new Or);var Tr=BigInt(0),Un=BigInt(1);function ke(e,t=""){if(typeof e!="boolean"){let r=t&&`"${t}"`;throw new Error(r+"expected boolean, got type="+typeof e)}return e}function ue(e,t,r=""){let n=Ct(
e),o=e?.length,s=t!==void 0;if(!n||s&&o!==t){let i=r&&`"${r}" `,c=s?` of length ${t}`:"",a=n?`length=${o}`:`type=${typeof e}`;throw new Error(i+"expected Uint8A\
rray"+c+", got "+a)}return e}function Qo(e){if(typeof e!="string")throw new Error("hex string expected, got "+typeof e);return e===""?Tr:BigInt("0x"+e)}function ut(e){return Qo(z(e))}function mt(e){
return W(e),Qo(z(Uint8Array.from(e).reverse()))}function Q(e,t){return Ae(e.toString(16).padStart(t*2,"0"))}function kr(e,t){return Q(e,t).reverse()}function X(e,t,r){let n;if(typeof t=="string")try{n=Ae(t)}catch(s){throw new Error(e+" must be hex string or Uint8Array, cause: "+s)}else if(Ct(t))n=Uint8Array.
from(t);else throw new Error(e+" must be hex string or Uint8Array");let o=n.length;if(typeof r=="number"&&o!==r)throw new Error(e+" of length "+r+" expected, go\
t "+o);return n}function F(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}function Nr(e){return Uint8Array.from(
e)}var Ir=e=>typeof e=="bigint"&&Tr<=e;function Ur(e,t,r){return Ir(e)&&Ir(t)&&Ir(r)&&t<=e&&e<r}function Ln(e,t,r,n){if(!Ur(t,r,n))throw new Error("expected valid "+
e+": "+r+" <= n < "+n+", got "+t)}function zt(e){let t;for(t=0;e>Tr;e>>=Un,t+=1);return t}function Jo(e,t){return e>>BigInt(t)&Un}var Nt=e=>(Un<<BigInt(e))-Un;function ts(e){return typeof e=="function"&&Number.isSafeInteger(e.outputLen)}function $t(e,t,r={}){if(!e||typeof e!="object")throw new Error("expected valid op\
tions object");function n(o,s,i){let c=e[o];if(i&&c===void 0)return;let a=typeof c;if(a!==s||c===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${a}`)}Object.entries(t).forEach(([o,s])=>n(o,s,!1)),Object.entries(r).forEach(([o,s])=>n(o,s,!0))}var Pe=()=>{throw new Error("not implemented")};function le(e){
let t=new WeakMap;return(r,...n)=>{let o=t.get(r);if(o!==void 0)return o;let s=e(r,...n);return t.set(r,s),s}}var et=new Uint8Array,G=(...e)=>V(...e.map(t=>typeof t=="string"?Pt(t):t)),K=(...e)=>cn(G(...e)),St=e=>new DataView(e.buffer,e.byteOffset,e.length);function de(e){
let t=new Uint8Array(8);return St(t).setBigUint64(0,BigInt(e)),t}function Ut(e){try{return Ae(e)}catch{return null}}function he(e){let r="";for(let n=0;n<e.length;n+=
12288)r+=btoa(String.fromCharCode(...e.subarray(n,n+12288)));return r}var es=new Int8Array(128).fill(-1);[..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwx\
yz0123456789+/"].forEach((e,t)=>es[e.charCodeAt(0)]=t);function be(e){if(e.length%4!==0)return null;let t=e.length-(e.endsWith("==")?2:e.endsWith("=")?1:0),r=new Uint8Array(
Math.floor(t*3/4));for(let n=0,o=0,s=0,i=0;n<t;n++){let c=es[e.charCodeAt(n)]??-1;if(c<0)return null;s=s<<6|c,(i+=6)>=8&&(r[o++]=s>>(i-=8))}return r}var uc=16<<20,os=65536,Rr=0,ns=1,lc=2,dc=4,hc=5,bc=244,pc=245,ss=246,rs=32,qr="a later format, which needs a newer checker",Lr=class{at=0;constructor(t,r){this.
data=t,this.step=r}need(t,r){t||S(!1,this.step,`CBOR at byte ${this.at}: ${r}`)}accept(t){return this.data[this.at]!==t?!1:(this.at++,!0)}skip(t){this.need(t<=this.
data.length-this.at,"cut short"),this.at+=Number(t)}head(t){this.skip(1);let r=this.data[this.at-1],n=r&31;if(this.need(r>>5===t&&n<28,"wrong type"),n<24)return n;
let o=1<<n-24;this.skip(o);let s=0n;for(let i=this.at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer t\
han needed"),o===8?s:Number(s)}elements(t){let r=this.accept(ss)?0:this.head(dc);return this.need(r<=t,"too many elements"),Number(r)}};function vt(e,t,r){let n=new Lr(
t,r);n.need(t.length<=uc,"more than 16 MiB");let o=e(n);return n.need(n.at===t.length,"bytes are left over"),o}var pe=e=>BigInt(e.head(Rr)),Rn=e=>t=>{let r=t.head(
Rr);return t.need(r<2**e,"a number is too large"),Number(r)};function is(e){return e.accept(pc)?!0:(e.need(e.accept(bc),"wrong type"),!1)}function nt(e){if(e.accept(
ss))return et;let t=e.head(lc),r=e.at;return e.skip(t),e.data.subarray(r,e.at)}function lt(e){let t=nt(e);return e.need(t.length===32,"a hash does not have 32 b\
ytes"),t}function cs(e){let t=lt(e);return e.need(t.some(Boolean),"a hash is zero and not left out"),t}var Lt=(e,t=os)=>r=>{let n=[];for(let o=r.elements(t);o>0;o--)
n.push(e(r));return n};function as(e){for(let t=e.elements(os);t>0;t--)e.need(e.head(e.data[e.at]>>5===ns?ns:Rr)<2**63,"a number is too large")}var mc=e=>!e||typeof e==
"object"&&"length"in e&&e.length===0;function Bt(e,t={}){let r=Object.entries(e);return n=>{let o=n.at,s={},i=Number(n.head(hc));return r.forEach(([c,a],f)=>{i>
0&&n.accept(c==="format"?rs:f)?(i--,s[c]=a(n),c in t&&n.need(!mc(s[c]),`${c} is empty and not left out`)):(c in t||n.need(!1,`${c} is missing`),s[c]=t[c])}),n.need(
i===0,n.data[n.at]===rs?qr:"unknown key"),s.encoded=n.data.subarray(o,n.at),s}}var Mn=4096,ge=Bt({version:Rn(16),cluster:lt,era:pe,height:pe,previous:lt,time:pe,accepted:as,root:lt,values:pe,roster:lt,next:cs,last:is},{next:et,last:!1}),Dn=e=>G(
"abad/block/v1",K(e.encoded)),Cn=({digest:e,skip:t})=>t.length===0?e:K(e,t),Pn=e=>K(Uint8Array.of(0),e),an=(e,t)=>K(Uint8Array.of(1),e,t),fs=e=>2**(31-Math.clz32(
e-1));function qn(e){if(e.length===1)return Pn(e[0]);let t=fs(e.length);return an(qn(e.slice(0,t)),qn(e.slice(t)))}function Hn(e,t,r,n){if(r===1)return n.length===
0?Pn(e):null;if(n.length===0)return null;let o=fs(r),s=n[n.length-1],i=n.slice(0,-1),c=t<o?Hn(e,t,o,i):Hn(e,t-o,r-o,i);return c&&(t<o?an(c,s):an(s,c))}var gt=BigInt(0),rt=BigInt(1),Ne=BigInt(2),ls=BigInt(3),ds=BigInt(4),hs=BigInt(5),gc=BigInt(7),bs=BigInt(8),yc=BigInt(9),ps=BigInt(16);function Y(e,t){let r=e%t;
return r>=gt?r:t+r}function Rt(e,t,r){let n=e;for(;t-- >gt;)n*=n,n%=r;return n}function us(e,t){if(e===gt)throw new Error("invert: expected non-zero number");if(t<=gt)throw new Error(
"invert: expected positive modulus, got "+t);let r=Y(e,t),n=t,o=gt,s=rt,i=rt,c=gt;for(;r!==gt;){let f=n/r,l=n%r,d=o-i*f,u=s-c*f;n=r,r=l,o=i,s=c,i=d,c=u}if(n!==rt)
throw new Error("invert: does not exist");return Y(o,t)}function Hr(e,t,r){if(!e.eql(e.sqr(t),r))throw new Error("Cannot find square root")}function ms(e,t){let r=(e.
ORDER+rt)/ds,n=e.pow(t,r);return Hr(e,n,t),n}function xc(e,t){let r=(e.ORDER-hs)/bs,n=e.mul(t,Ne),o=e.pow(n,r),s=e.mul(t,o),i=e.mul(e.mul(s,Ne),o),c=e.mul(s,e.sub(
i,e.ONE));return Hr(e,c,t),c}function wc(e){let t=yt(e),r=gs(e),n=r(t,t.neg(t.ONE)),o=r(t,n),s=r(t,t.neg(n)),i=(e+gc)/ps;return(c,a)=>{let f=c.pow(a,i),l=c.mul(
f,n),d=c.mul(f,o),u=c.mul(f,s),h=c.eql(c.sqr(l),a),b=c.eql(c.sqr(d),a);f=c.cmov(f,l,h),l=c.cmov(u,d,b);let g=c.eql(c.sqr(l),a),x=c.cmov(f,l,g);return Hr(c,x,a),
x}}function gs(e){if(e<ls)throw new Error("sqrt is not defined for small field");let t=e-rt,r=0;for(;t%Ne===gt;)t/=Ne,r++;let n=Ne,o=yt(e);for(;fn(o,n)===1;)if(n++>
1e3)throw new Error("Cannot find square root: probably non-prime P");if(r===1)return ms;let s=o.pow(n,t),i=(t+rt)/Ne;return function(a,f){if(a.is0(f))return f;if(fn(
a,f)!==1)throw new Error("Cannot find square root");let l=r,d=a.mul(a.ONE,s),u=a.pow(f,t),h=a.pow(f,i);for(;!a.eql(u,a.ONE);){if(a.is0(u))return a.ZERO;let b=1,
g=a.sqr(u);for(;!a.eql(g,a.ONE);)if(b++,g=a.sqr(g),b===l)throw new Error("Cannot find square root");let x=rt<<BigInt(l-b-1),p=a.pow(d,x);l=b,d=a.sqr(p),u=a.mul(
u,d),h=a.mul(h,p)}return h}}function Bc(e){return e%ds===ls?ms:e%bs===hs?xc:e%ps===yc?wc(e):gs(e)}var Yt=(e,t)=>(Y(e,t)&rt)===rt,Ec=["create","isValid","is0","n\
eg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function Gn(e){let t={ORDER:"bigint",MASK:"bigint",BYTES:"number",BITS:"\
number"},r=Ec.reduce((n,o)=>(n[o]="function",n),t);return $t(e,r),e}function un(e,t,r){if(r<gt)throw new Error("invalid exponent, negatives unsupported");if(r===
gt)return e.ONE;if(r===rt)return t;let n=e.ONE,o=t;for(;r>gt;)r&rt&&(n=e.mul(n,o)),o=e.sqr(o),r>>=rt;return n}function _t(e,t,r=!1){let n=new Array(t.length).fill(
r?e.ZERO:void 0),o=t.reduce((i,c,a)=>e.is0(c)?i:(n[a]=i,e.mul(i,c)),e.ONE),s=e.inv(o);return t.reduceRight((i,c,a)=>e.is0(c)?i:(n[a]=e.mul(i,n[a]),e.mul(i,c)),s),
n}function fn(e,t){let r=(e.ORDER-rt)/Ne,n=e.pow(t,r),o=e.eql(n,e.ONE),s=e.eql(n,e.ZERO),i=e.eql(n,e.neg(e.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function Mr(e,t){t!==void 0&&wr(t);let r=t!==void 0?t:e.toString(2).length,n=Math.ceil(r/8);return{nBitLength:r,nByteLength:n}}function yt(e,t,r=!1,n={}){if(e<=
gt)throw new Error("invalid field: expected ORDER > 0, got "+e);let o,s,i=!1,c;if(typeof t=="object"&&t!=null){if(n.sqrt||r)throw new Error("cannot specify opts\
 in two arguments");let u=t;u.BITS&&(o=u.BITS),u.sqrt&&(s=u.sqrt),typeof u.isLE=="boolean"&&(r=u.isLE),typeof u.modFromBytes=="boolean"&&(i=u.modFromBytes),c=u.
allowedLengths}else typeof t=="number"&&(o=t),n.sqrt&&(s=n.sqrt);let{nBitLength:a,nByteLength:f}=Mr(e,o);if(f>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,d=Object.freeze({ORDER:e,isLE:r,BITS:a,BYTES:f,MASK:Nt(a),ZERO:gt,ONE:rt,allowedLengths:c,create:u=>Y(u,e),isValid:u=>{if(typeof u!="\
bigint")throw new Error("invalid field element: expected bigint, got "+typeof u);return gt<=u&&u<e},is0:u=>u===gt,isValidNot0:u=>!d.is0(u)&&d.isValid(u),isOdd:u=>(u&
rt)===rt,neg:u=>Y(-u,e),eql:(u,h)=>u===h,sqr:u=>Y(u*u,e),add:(u,h)=>Y(u+h,e),sub:(u,h)=>Y(u-h,e),mul:(u,h)=>Y(u*h,e),pow:(u,h)=>un(d,u,h),div:(u,h)=>Y(u*us(h,e),
e),sqrN:u=>u*u,addN:(u,h)=>u+h,subN:(u,h)=>u-h,mulN:(u,h)=>u*h,inv:u=>us(u,e),sqrt:s||(u=>(l||(l=Bc(e)),l(d,u))),toBytes:u=>r?kr(u,f):Q(u,f),fromBytes:(u,h=!0)=>{
if(c){if(!c.includes(u.length)||u.length>f)throw new Error("Field.fromBytes: expected "+c+" bytes, got "+u.length);let g=new Uint8Array(f);g.set(u,r?0:g.length-
u.length),u=g}if(u.length!==f)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+u.length);let b=r?mt(u):ut(u);if(i&&(b=Y(b,e)),!h&&!d.isValid(b))throw new Error(
"invalid field element: outside of range 0..ORDER");return b},invertBatch:u=>_t(d,u),cmov:(u,h,b)=>b?h:u});return Object.freeze(d)}function ys(e){if(typeof e!="bigint")throw new Error("field order must be bigint");let t=e.toString(2).length;return Math.ceil(t/8)}function Zn(e){let t=ys(e);return t+
Math.ceil(t/2)}function Dr(e,t,r=!1){let n=e.length,o=ys(t),s=Zn(t);if(n<16||n<s||n>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+n);let i=r?mt(
e):ut(e),c=Y(i,t-rt)+rt;return r?kr(c,o):Q(c,o)}var Ge=BigInt(0),Ue=BigInt(1);function ln(e,t){let r=t.negate();return e?r:t}function At(e,t){let r=_t(e.Fp,t.map(n=>n.Z));return t.map((n,o)=>e.fromAffine(n.toAffine(
r[o])))}function Es(e,t){if(!Number.isSafeInteger(e)||e<=0||e>t)throw new Error("invalid window size, expected [1.."+t+"], got W="+e)}function Cr(e,t){Es(e,t);let r=Math.
ceil(t/e)+1,n=2**(e-1),o=2**e,s=Nt(e),i=BigInt(e);return{windows:r,windowSize:n,mask:s,maxNumber:o,shiftBy:i}}function xs(e,t,r){let{windowSize:n,mask:o,maxNumber:s,
shiftBy:i}=r,c=Number(e&o),a=e>>i;c>n&&(c-=s,a+=Ue);let f=t*n,l=f+Math.abs(c)-1,d=c===0,u=c<0,h=t%2!==0;return{nextN:a,offset:l,isZero:d,isNeg:u,isNegF:h,offsetF:f}}
function Sc(e,t){if(!Array.isArray(e))throw new Error("array expected");e.forEach((r,n)=>{if(!(r instanceof t))throw new Error("invalid point at index "+n)})}function _c(e,t){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,n)=>{if(!t.isValid(r))throw new Error("invalid scalar at index "+n)})}var Pr=new WeakMap,
vs=new WeakMap;function Gr(e){return vs.get(e)||1}function ws(e){if(e!==Ge)throw new Error("invalid wNAF")}var Ze=class{constructor(t,r){this.BASE=t.BASE,this.ZERO=
t.ZERO,this.Fn=t.Fn,this.bits=r}_unsafeLadder(t,r,n=this.ZERO){let o=t;for(;r>Ge;)r&Ue&&(n=n.add(o)),o=o.double(),r>>=Ue;return n}precomputeWindow(t,r){let{windows:n,
windowSize:o}=Cr(r,this.bits),s=[],i=t,c=i;for(let a=0;a<n;a++){c=i,s.push(c);for(let f=1;f<o;f++)c=c.add(i),s.push(c);i=c.double()}return s}wNAF(t,r,n){if(!this.
Fn.isValid(n))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=Cr(t,this.bits);for(let c=0;c<i.windows;c++){let{nextN:a,offset:f,isZero:l,isNeg:d,
isNegF:u,offsetF:h}=xs(n,c,i);n=a,l?s=s.add(ln(u,r[h])):o=o.add(ln(d,r[f]))}return ws(n),{p:o,f:s}}wNAFUnsafe(t,r,n,o=this.ZERO){let s=Cr(t,this.bits);for(let i=0;i<
s.windows&&n!==Ge;i++){let{nextN:c,offset:a,isZero:f,isNeg:l}=xs(n,i,s);if(n=c,!f){let d=r[a];o=o.add(l?d.negate():d)}}return ws(n),o}getPrecomputes(t,r,n){let o=Pr.
get(r);return o||(o=this.precomputeWindow(r,t),t!==1&&(typeof n=="function"&&(o=n(o)),Pr.set(r,o))),o}cached(t,r,n){let o=Gr(t);return this.wNAF(o,this.getPrecomputes(
o,t,n),r)}unsafe(t,r,n,o){let s=Gr(t);return s===1?this._unsafeLadder(t,r,o):this.wNAFUnsafe(s,this.getPrecomputes(s,t,n),r,o)}createCache(t,r){Es(r,this.bits),
vs.set(t,r),Pr.delete(t)}hasCache(t){return Gr(t)!==1}};function Ss(e,t,r,n){let o=t,s=e.ZERO,i=e.ZERO;for(;r>Ge||n>Ge;)r&Ue&&(s=s.add(o)),n&Ue&&(i=i.add(o)),o=
o.double(),r>>=Ue,n>>=Ue;return{p1:s,p2:i}}function Fe(e,t,r,n){Sc(r,e),_c(n,t);let o=r.length,s=n.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=e.ZERO,c=zt(BigInt(o)),a=1;c>12?a=c-3:c>4?a=c-2:c>0&&(a=2);let f=Nt(a),l=new Array(Number(f)+1).fill(i),d=Math.floor((t.BITS-1)/
a)*a,u=i;for(let h=d;h>=0;h-=a){l.fill(i);for(let g=0;g<s;g++){let x=n[g],p=Number(x>>BigInt(h)&f);l[p]=l[p].add(r[g])}let b=i;for(let g=l.length-1,x=i;g>0;g--)
x=x.add(l[g]),b=b.add(x);if(u=u.add(b),h!==0)for(let g=0;g<a;g++)u=u.double()}return u}function Bs(e,t,r){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return Gn(t),t}else return yt(e,{isLE:r})}function Fn(e,t,r={},n){
if(n===void 0&&(n=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);for(let a of["p","n","h"]){let f=t[a];if(!(typeof f==
"bigint"&&f>Ge))throw new Error(`CURVE.${a} must be positive bigint`)}let o=Bs(t.p,r.Fp,n),s=Bs(t.n,r.Fn,n),c=["Gx","Gy","a",e==="weierstrass"?"b":"d"];for(let a of c)
if(!o.isValid(t[a]))throw new Error(`CURVE.${a} must be valid field element of CURVE.Fp`);return t=Object.freeze(Object.assign({},t)),{CURVE:t,Fp:o,Fn:s}}var Ac=ut;function ye(e,t){if(dn(e),dn(t),e<0||e>=1<<8*t)throw new Error("invalid I2OSP input: "+e);let r=Array.from({length:t}).fill(0);for(let n=t-1;n>=0;n--)
r[n]=e&255,e>>>=8;return new Uint8Array(r)}function Oc(e,t){let r=new Uint8Array(e.length);for(let n=0;n<e.length;n++)r[n]=e[n]^t[n];return r}function dn(e){if(!Number.
isSafeInteger(e))throw new Error("number expected")}function _s(e){if(!Ct(e)&&typeof e!="string")throw new Error("DST must be Uint8Array or string");return typeof e==
"string"?Pt(e):e}function Ic(e,t,r,n){W(e),dn(r),t=_s(t),t.length>255&&(t=n(V(Pt("H2C-OVERSIZE-DST-"),t)));let{outputLen:o,blockLen:s}=n,i=Math.ceil(r/o);if(r>65535||
i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let c=V(t,ye(t.length,1)),a=ye(0,s),f=ye(r,2),l=new Array(i),d=n(V(a,e,f,ye(0,1),c));l[0]=n(V(d,
ye(1,1),c));for(let h=1;h<=i;h++){let b=[Oc(d,l[h-1]),ye(h+1,1),c];l[h]=n(V(...b))}return V(...l).slice(0,r)}function Tc(e,t,r,n,o){if(W(e),dn(r),t=_s(t),t.length>
255){let s=Math.ceil(2*n/8);t=o.create({dkLen:s}).update(Pt("H2C-OVERSIZE-DST-")).update(t).digest()}if(r>65535||t.length>255)throw new Error("expand_message_xo\
f: invalid lenInBytes");return o.create({dkLen:r}).update(e).update(ye(r,2)).update(t).update(ye(t.length,1)).digest()}function Zr(e,t,r){$t(r,{p:"bigint",m:"nu\
mber",k:"number",hash:"function"});let{p:n,k:o,m:s,hash:i,expand:c,DST:a}=r;if(!ts(r.hash))throw new Error("expected valid hash");W(e),dn(t);let f=n.toString(2).
length,l=Math.ceil((f+o)/8),d=t*s*l,u;if(c==="xmd")u=Ic(e,a,d,i);else if(c==="xof")u=Tc(e,a,d,o,i);else if(c==="_internal_pass")u=e;else throw new Error('expand\
 must be "xmd" or "xof"');let h=new Array(t);for(let b=0;b<t;b++){let g=new Array(s);for(let x=0;x<s;x++){let p=l*(x+b*s),y=u.subarray(p,p+l);g[x]=Y(Ac(y),n)}h[b]=
g}return h}function Fr(e,t){let r=t.map(n=>Array.from(n).reverse());return(n,o)=>{let[s,i,c,a]=r.map(d=>d.reduce((u,h)=>e.add(e.mul(u,n),h))),[f,l]=_t(e,[i,a],!0);
return n=e.mul(s,f),o=e.mul(o,e.mul(c,l)),{x:n,y:o}}}var kc=Pt("HashToScalar-");function jr(e,t,r){if(typeof t!="function")throw new Error("mapToCurve() must be\
 defined");function n(s){return e.fromAffine(t(s))}function o(s){let i=s.clearCofactor();return i.equals(e.ZERO)?e.ZERO:(i.assertValidity(),i)}return{defaults:r,
hashToCurve(s,i){let c=Object.assign({},r,i),a=Zr(s,2,c),f=n(a[0]),l=n(a[1]);return o(f.add(l))},encodeToCurve(s,i){let c=r.encodeDST?{DST:r.encodeDST}:{},a=Object.
assign({},r,c,i),f=Zr(s,1,a),l=n(f[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(n(s))},hashToScalar(s,i){let c=e.Fn.ORDER,a=Object.assign({},r,{p:c,m:1,DST:kc},i);return Zr(s,1,
a)[0][0]}}}var As=(e,t)=>(e+(e>=0?t:-t)/Xt)/t;function Nc(e,t,r){let[[n,o],[s,i]]=t,c=As(i*e,r),a=As(-o*e,r),f=e-c*n-a*s,l=-c*o-a*i,d=f<Le,u=l<Le;d&&(f=-f),u&&(l=-l);let h=Nt(
Math.ceil(zt(r)/2))+xt;if(f<Le||f>=h||l<Le||l>=h)throw new Error("splitScalar (endomorphism): failed, k="+e);return{k1neg:d,k1:f,k2neg:u,k2:l}}var Le=BigInt(0),xt=BigInt(1),Xt=BigInt(2),je=BigInt(3),Kr=BigInt(4);function hn(e,t){let{BYTES:r}=e,n;if(typeof t=="bigint")n=t;else{let o=X("private key",t);try{
n=e.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${r}, got ${typeof t}`)}}if(!e.isValidNot0(n))throw new Error("invalid privat\
e key: out of range [1..N-1]");return n}function Uc(e,t={}){let r=Fn("weierstrass",e,t),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i,n:c}=s;$t(t,{},{allowInfinityPoint:"boolean",
clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:a}=t;if(a&&(!n.is0(s.
a)||typeof a.beta!="bigint"||!Array.isArray(a.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let f=qc(n,o);function l(){
if(!n.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function d(k,w,v){let{x:N,y:M}=w.toAffine(),P=n.toBytes(N);if(ke(v,"is\
Compressed"),v){l();let O=!n.isOdd(M);return V(Lc(O),P)}else return V(Uint8Array.of(4),P,n.toBytes(M))}function u(k){ue(k,void 0,"Point");let{publicKey:w,publicKeyUncompressed:v}=f,
N=k.length,M=k[0],P=k.subarray(1);if(N===w&&(M===2||M===3)){let O=n.fromBytes(P);if(!n.isValid(O))throw new Error("bad point: is not on curve, wrong x");let L=g(
O),q;try{q=n.sqrt(L)}catch(it){let J=it instanceof Error?": "+it.message:"";throw new Error("bad point: is not on curve, sqrt error"+J)}l();let D=n.isOdd(q);return(M&
1)===1!==D&&(q=n.neg(q)),{x:O,y:q}}else if(N===v&&M===4){let O=n.BYTES,L=n.fromBytes(P.subarray(0,O)),q=n.fromBytes(P.subarray(O,O*2));if(!x(L,q))throw new Error(
"bad point: is not on curve");return{x:L,y:q}}else throw new Error(`bad point: got length ${N}, expected compressed=${w} or uncompressed=${v}`)}let h=t.toBytes||
d,b=t.fromBytes||u;function g(k){let w=n.sqr(k),v=n.mul(w,k);return n.add(n.add(v,n.mul(k,s.a)),s.b)}function x(k,w){let v=n.sqr(w),N=g(k);return n.eql(v,N)}if(!x(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let p=n.mul(n.pow(s.a,je),Kr),y=n.mul(n.sqr(s.b),BigInt(27));if(n.is0(n.add(p,y)))throw new Error(
"bad curve params: a or b");function m(k,w,v=!1){if(!n.isValid(w)||v&&n.is0(w))throw new Error(`bad point coordinate ${k}`);return w}function B(k){if(!(k instanceof
E))throw new Error("ProjectivePoint expected")}function _(k){if(!a||!a.basises)throw new Error("no endo");return Nc(k,a.basises,o.ORDER)}let I=le((k,w)=>{let{X:v,
Y:N,Z:M}=k;if(n.eql(M,n.ONE))return{x:v,y:N};let P=k.is0();w==null&&(w=P?n.ONE:n.inv(M));let O=n.mul(v,w),L=n.mul(N,w),q=n.mul(M,w);if(P)return{x:n.ZERO,y:n.ZERO};
if(!n.eql(q,n.ONE))throw new Error("invZ was invalid");return{x:O,y:L}}),T=le(k=>{if(k.is0()){if(t.allowInfinityPoint&&!n.is0(k.Y))return;throw new Error("bad p\
oint: ZERO")}let{x:w,y:v}=k.toAffine();if(!n.isValid(w)||!n.isValid(v))throw new Error("bad point: x or y not field elements");if(!x(w,v))throw new Error("bad p\
oint: equation left != right");if(!k.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function U(k,w,v,N,M){return v=new E(n.
mul(v.X,k),v.Y,v.Z),w=ln(N,w),v=ln(M,v),w.add(v)}class E{constructor(w,v,N){this.X=m("x",w),this.Y=m("y",v,!0),this.Z=m("z",N),Object.freeze(this)}static CURVE(){
return s}static fromAffine(w){let{x:v,y:N}=w||{};if(!w||!n.isValid(v)||!n.isValid(N))throw new Error("invalid affine point");if(w instanceof E)throw new Error("\
projective point not allowed");return n.is0(v)&&n.is0(N)?E.ZERO:new E(v,N,n.ONE)}static fromBytes(w){let v=E.fromAffine(b(ue(w,void 0,"point")));return v.assertValidity(),
v}static fromHex(w){return E.fromBytes(X("pointHex",w))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(w=8,v=!0){return R.createCache(
this,w),v||this.multiply(je),this}assertValidity(){T(this)}hasEvenY(){let{y:w}=this.toAffine();if(!n.isOdd)throw new Error("Field doesn't support isOdd");return!n.
isOdd(w)}equals(w){B(w);let{X:v,Y:N,Z:M}=this,{X:P,Y:O,Z:L}=w,q=n.eql(n.mul(v,L),n.mul(P,M)),D=n.eql(n.mul(N,L),n.mul(O,M));return q&&D}negate(){return new E(this.
X,n.neg(this.Y),this.Z)}double(){let{a:w,b:v}=s,N=n.mul(v,je),{X:M,Y:P,Z:O}=this,L=n.ZERO,q=n.ZERO,D=n.ZERO,C=n.mul(M,M),it=n.mul(P,P),J=n.mul(O,O),$=n.mul(M,P);
return $=n.add($,$),D=n.mul(M,O),D=n.add(D,D),L=n.mul(w,D),q=n.mul(N,J),q=n.add(L,q),L=n.sub(it,q),q=n.add(it,q),q=n.mul(L,q),L=n.mul($,L),D=n.mul(N,D),J=n.mul(
w,J),$=n.sub(C,J),$=n.mul(w,$),$=n.add($,D),D=n.add(C,C),C=n.add(D,C),C=n.add(C,J),C=n.mul(C,$),q=n.add(q,C),J=n.mul(P,O),J=n.add(J,J),C=n.mul(J,$),L=n.sub(L,C),
D=n.mul(J,it),D=n.add(D,D),D=n.add(D,D),new E(L,q,D)}add(w){B(w);let{X:v,Y:N,Z:M}=this,{X:P,Y:O,Z:L}=w,q=n.ZERO,D=n.ZERO,C=n.ZERO,it=s.a,J=n.mul(s.b,je),$=n.mul(
v,P),Tt=n.mul(N,O),kt=n.mul(M,L),Ce=n.add(v,N),bt=n.add(P,O);Ce=n.mul(Ce,bt),bt=n.add($,Tt),Ce=n.sub(Ce,bt),bt=n.add(v,M);let Dt=n.add(P,L);return bt=n.mul(bt,Dt),
Dt=n.add($,kt),bt=n.sub(bt,Dt),Dt=n.add(N,M),q=n.add(O,L),Dt=n.mul(Dt,q),q=n.add(Tt,kt),Dt=n.sub(Dt,q),C=n.mul(it,bt),q=n.mul(J,kt),C=n.add(q,C),q=n.sub(Tt,C),C=
n.add(Tt,C),D=n.mul(q,C),Tt=n.add($,$),Tt=n.add(Tt,$),kt=n.mul(it,kt),bt=n.mul(J,bt),Tt=n.add(Tt,kt),kt=n.sub($,kt),kt=n.mul(it,kt),bt=n.add(bt,kt),$=n.mul(Tt,bt),
D=n.add(D,$),$=n.mul(Dt,bt),q=n.mul(Ce,q),q=n.sub(q,$),$=n.mul(Ce,Tt),C=n.mul(Dt,C),C=n.add(C,$),new E(q,D,C)}subtract(w){return this.add(w.negate())}is0(){return this.
equals(E.ZERO)}multiply(w){let{endo:v}=t;if(!o.isValidNot0(w))throw new Error("invalid scalar: out of range");let N,M,P=O=>R.cached(this,O,L=>At(E,L));if(v){let{
k1neg:O,k1:L,k2neg:q,k2:D}=_(w),{p:C,f:it}=P(L),{p:J,f:$}=P(D);M=it.add($),N=U(v.beta,C,J,O,q)}else{let{p:O,f:L}=P(w);N=O,M=L}return At(E,[N,M])[0]}multiplyUnsafe(w){
let{endo:v}=t,N=this;if(!o.isValid(w))throw new Error("invalid scalar: out of range");if(w===Le||N.is0())return E.ZERO;if(w===xt)return N;if(R.hasCache(this))return this.
multiply(w);if(v){let{k1neg:M,k1:P,k2neg:O,k2:L}=_(w),{p1:q,p2:D}=Ss(E,N,P,L);return U(v.beta,q,D,M,O)}else return R.unsafe(N,w)}multiplyAndAddUnsafe(w,v,N){let M=this.
multiplyUnsafe(v).add(w.multiplyUnsafe(N));return M.is0()?void 0:M}toAffine(w){return I(this,w)}isTorsionFree(){let{isTorsionFree:w}=t;return i===xt?!0:w?w(E,this):
R.unsafe(this,c).is0()}clearCofactor(){let{clearCofactor:w}=t;return i===xt?this:w?w(E,this):this.multiplyUnsafe(i)}isSmallOrder(){return this.multiplyUnsafe(i).
is0()}toBytes(w=!0){return ke(w,"isCompressed"),this.assertValidity(),h(E,this,w)}toHex(w=!0){return z(this.toBytes(w))}toString(){return`<Point ${this.is0()?"Z\
ERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.Z}toRawBytes(w=!0){return this.toBytes(w)}_setWindowSize(w){this.precompute(
w)}static normalizeZ(w){return At(E,w)}static msm(w,v){return Fe(E,o,w,v)}static fromPrivateKey(w){return E.BASE.multiply(hn(o,w))}}E.BASE=new E(s.Gx,s.Gy,n.ONE),
E.ZERO=new E(n.ZERO,n.ONE,n.ZERO),E.Fp=n,E.Fn=o;let A=o.BITS,R=new Ze(E,t.endo?Math.ceil(A/2):A);return E.BASE.precompute(8),E}function Lc(e){return Uint8Array.
of(e?2:3)}function Rc(e,t){let r=e.ORDER,n=Le;for(let b=r-xt;b%Xt===Le;b/=Xt)n+=xt;let o=n,s=Xt<<o-xt-xt,i=s*Xt,c=(r-xt)/i,a=(c-xt)/Xt,f=i-xt,l=s,d=e.pow(t,c),u=e.
pow(t,(c+xt)/Xt),h=(b,g)=>{let x=d,p=e.pow(g,f),y=e.sqr(p);y=e.mul(y,g);let m=e.mul(b,y);m=e.pow(m,a),m=e.mul(m,p),p=e.mul(m,g),y=e.mul(m,b);let B=e.mul(y,p);m=
e.pow(B,l);let _=e.eql(m,e.ONE);p=e.mul(y,u),m=e.mul(B,x),y=e.cmov(p,y,_),B=e.cmov(m,B,_);for(let I=o;I>xt;I--){let T=I-Xt;T=Xt<<T-xt;let U=e.pow(B,T),E=e.eql(U,
e.ONE);p=e.mul(y,x),x=e.mul(x,x),U=e.mul(B,x),y=e.cmov(p,y,E),B=e.cmov(U,B,E)}return{isValid:_,value:y}};if(e.ORDER%Kr===je){let b=(e.ORDER-je)/Kr,g=e.sqrt(e.neg(
t));h=(x,p)=>{let y=e.sqr(p),m=e.mul(x,p);y=e.mul(y,m);let B=e.pow(y,b);B=e.mul(B,m);let _=e.mul(B,g),I=e.mul(e.sqr(B),p),T=e.eql(I,x),U=e.cmov(_,B,T);return{isValid:T,
value:U}}}return h}function Vr(e,t){Gn(e);let{A:r,B:n,Z:o}=t;if(!e.isValid(r)||!e.isValid(n)||!e.isValid(o))throw new Error("mapToCurveSimpleSWU: invalid opts");
let s=Rc(e,o);if(!e.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let c,a,f,l,d,u,h,b;c=e.sqr(i),c=e.mul(c,o),a=e.sqr(c),a=e.add(a,c),f=e.add(
a,e.ONE),f=e.mul(f,n),l=e.cmov(o,e.neg(a),!e.eql(a,e.ZERO)),l=e.mul(l,r),a=e.sqr(f),u=e.sqr(l),d=e.mul(u,r),a=e.add(a,d),a=e.mul(a,f),u=e.mul(u,l),d=e.mul(u,n),
a=e.add(a,d),h=e.mul(c,f);let{isValid:g,value:x}=s(a,u);b=e.mul(c,i),b=e.mul(b,x),h=e.cmov(h,f,g),b=e.cmov(b,x,g);let p=e.isOdd(i)===e.isOdd(b);b=e.cmov(e.neg(b),
b,p);let y=_t(e,[l],!0)[0];return h=e.mul(h,y),{x:h,y:b}}}function qc(e,t){return{secretKey:t.BYTES,publicKey:1+e.BYTES,publicKeyUncompressed:1+2*e.BYTES,publicKeyHasPrefix:!0,
signature:2*t.BYTES}}function zr(e){let{CURVE:t,curveOpts:r}=Hc(e),n=Uc(t,r);return Dc(e,n)}function Hc(e){let t={a:e.a,b:e.b,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=e.allowedPrivateKeyLengths?
Array.from(new Set(e.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=yt(t.n,{BITS:e.nBitLength,allowedLengths:n,modFromBytes:e.wrapPrivateKey}),s={Fp:r,
Fn:o,allowInfinityPoint:e.allowInfinityPoint,endo:e.endo,isTorsionFree:e.isTorsionFree,clearCofactor:e.clearCofactor,fromBytes:e.fromBytes,toBytes:e.toBytes};return{
CURVE:t,curveOpts:s}}function Mc(e,t,r){function n(o){let s=e.sqr(o),i=e.mul(s,o);return e.add(e.add(i,e.mul(o,t)),r)}return n}function Dc(e,t){let{Fp:r,Fn:n}=t;function o(i){return Ur(
i,xt,n.ORDER)}let s=Mc(r,e.a,e.b);return Object.assign({},{CURVE:e,Point:t,ProjectivePoint:t,normPrivateKeyToScalar:i=>hn(n,i),weierstrassEquation:s,isWithinCurveOrder:o})}var Cc=BigInt(0),jn=BigInt(1),Os=BigInt(2),Ke=BigInt(3);function Pc(e){let t=[];for(;e>jn;e>>=jn)(e&jn)===Cc?t.unshift(0):(e&Ke)===Ke?(t.unshift(-1),e+=jn):t.unshift(
1);return t}function $r(e){if(!Array.isArray(e)||e.length===0)throw new Error("expected non-empty array")}function Gc(e,t,r,n){let{Fp2:o,Fp12:s}=e,{twistType:i,
ateLoopSize:c,xNegative:a,postPrecompute:f}=n,l;if(i==="multiplicative")l=(m,B,_,I,T,U)=>s.mul014(I,m,o.mul(B,T),o.mul(_,U));else if(i==="divisive")l=(m,B,_,I,T,U)=>s.
mul034(I,o.mul(_,U),o.mul(B,T),m);else throw new Error("bls: unknown twist type");let d=o.div(o.ONE,o.mul(o.ONE,Os));function u(m,B,_,I){let T=o.sqr(_),U=o.sqr(
I),E=o.mulByB(o.mul(U,Ke)),A=o.mul(E,Ke),R=o.sub(o.sub(o.sqr(o.add(_,I)),U),T),k=o.sub(E,T),w=o.mul(o.sqr(B),Ke),v=o.neg(R);return m.push([k,w,v]),B=o.mul(o.mul(
o.mul(o.sub(T,A),B),_),d),_=o.sub(o.sqr(o.mul(o.add(T,A),d)),o.mul(o.sqr(E),Ke)),I=o.mul(T,R),{Rx:B,Ry:_,Rz:I}}function h(m,B,_,I,T,U){let E=o.sub(_,o.mul(U,I)),
A=o.sub(B,o.mul(T,I)),R=o.sub(o.mul(E,T),o.mul(A,U)),k=o.neg(E),w=A;m.push([R,k,w]);let v=o.sqr(A),N=o.mul(v,A),M=o.mul(v,B),P=o.add(o.sub(N,o.mul(M,Os)),o.mul(
o.sqr(E),I));return B=o.mul(A,P),_=o.sub(o.mul(o.sub(M,P),E),o.mul(N,_)),I=o.mul(I,N),{Rx:B,Ry:_,Rz:I}}let b=Pc(c),g=le(m=>{let B=m,{x:_,y:I}=B.toAffine(),T=_,U=I,
E=o.neg(I),A=T,R=U,k=o.ONE,w=[];for(let v of b){let N=[];({Rx:A,Ry:R,Rz:k}=u(N,A,R,k)),v&&({Rx:A,Ry:R,Rz:k}=h(N,A,R,k,T,v===-1?E:U)),w.push(N)}if(f){let v=w[w.length-
1];f(A,R,k,T,U,h.bind(null,v))}return w});function x(m,B=!1){let _=s.ONE;if(m.length){let I=m[0][0].length;for(let T=0;T<I;T++){_=s.sqr(_);for(let[U,E,A]of m)for(let[
R,k,w]of U[T])_=l(R,k,w,_,E,A)}}return a&&(_=s.conjugate(_)),B?s.finalExponentiate(_):_}function p(m,B=!0){let _=[];At(t,m.map(({g1:I})=>I)),At(r,m.map(({g2:I})=>I));
for(let{g1:I,g2:T}of m){if(I.is0()||T.is0())throw new Error("pairing is not available for ZERO point");I.assertValidity(),T.assertValidity();let U=I.toAffine();
_.push([g(T),U.x,U.y])}return x(_,B)}function y(m,B,_=!0){return p([{g1:m,g2:B}],_)}return{Fp12:s,millerLoopBatch:x,pairing:y,pairingBatch:p,calcPairingPrecomputes:g}}
function Is(e,t,r,n,o){let{Fp12:s,pairingBatch:i}=e;function c(d){return d instanceof t.Point?d:t.Point.fromHex(d)}function a(d){return d instanceof r.Point?d:r.
Point.fromHex(d)}function f(d){if(!(d instanceof r.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return d}let l=o?(d,u)=>({g1:u,
g2:d}):(d,u)=>({g1:d,g2:u});return{getPublicKey(d){let u=hn(t.Point.Fn,d);return t.Point.BASE.multiply(u)},sign(d,u,h){if(h!=null)throw new Error("sign() expect\
s 2 arguments");let b=hn(t.Point.Fn,u);return f(d).assertValidity(),d.multiply(b)},verify(d,u,h,b){if(b!=null)throw new Error("verify() expects 3 arguments");d=
a(d),h=c(h);let g=h.negate(),x=t.Point.BASE,p=f(u),y=d,m=i([l(g,p),l(x,y)]);return s.eql(m,s.ONE)},verifyBatch(d,u,h){if($r(u),h.length!==u.length)throw new Error(
"amount of public keys and messages should be equal");let b=a(d),g=u,x=h.map(c),p=new Map;for(let B=0;B<x.length;B++){let _=x[B],I=g[B],T=p.get(I);T===void 0&&(T=
[],p.set(I,T)),T.push(_)}let y=[],m=t.Point.BASE;try{for(let[B,_]of p){let I=_.reduce((T,U)=>T.add(U));y.push(l(I,B))}return y.push(l(m.negate(),b)),s.eql(i(y),
s.ONE)}catch{return!1}},aggregatePublicKeys(d){$r(d),d=d.map(h=>c(h));let u=d.reduce((h,b)=>h.add(b),t.Point.ZERO);return u.assertValidity(),u},aggregateSignatures(d){
$r(d),d=d.map(h=>a(h));let u=d.reduce((h,b)=>h.add(b),r.Point.ZERO);return u.assertValidity(),u},hash(d,u){W(d);let h=u?{DST:u}:void 0;return r.hashToCurve(d,h)},
Signature:n}}function Ts(e){let{Fp:t,Fr:r,Fp2:n,Fp6:o,Fp12:s}=e.fields,i=zr(e.G1),c=Object.assign(i,jr(i.Point,e.G1.mapToCurve,{...e.htfDefaults,...e.G1.htfDefaults})),
a=zr(e.G2),f=Object.assign(a,jr(a.Point,e.G2.mapToCurve,{...e.htfDefaults,...e.G2.htfDefaults})),l=Gc(e.fields,c.Point,f.Point,{...e.params,postPrecompute:e.postPrecompute}),
{millerLoopBatch:d,pairing:u,pairingBatch:h,calcPairingPrecomputes:b}=l,g=Is(l,c,f,e.G2.Signature,!1),x=Is(l,f,c,e.G1.ShortSignature,!0),p=e.randomBytes||ie,y=()=>{
let O=Zn(r.ORDER);return Dr(p(O),r.ORDER)},m={randomSecretKey:y,randomPrivateKey:y,calcPairingPrecomputes:b},{ShortSignature:B}=e.G1,{Signature:_}=e.G2;function I(O,L){
return O instanceof c.Point?O:x.hash(X("point",O),L?.DST)}function T(O,L){return O instanceof f.Point?O:g.hash(X("point",O),L?.DST)}function U(O){return g.getPublicKey(
O).toBytes(!0)}function E(O){return x.getPublicKey(O).toBytes(!0)}function A(O,L,q){let D=T(O,q),C=g.sign(D,L);return O instanceof f.Point?C:_.toBytes(C)}function R(O,L,q){
let D=I(O,q),C=x.sign(D,L);return O instanceof c.Point?C:B.toBytes(C)}function k(O,L,q,D){let C=T(L,D);return g.verify(O,C,q)}function w(O,L,q,D){let C=I(L,D);return x.
verify(O,C,q)}function v(O){let L=g.aggregatePublicKeys(O);return O[0]instanceof c.Point?L:L.toBytes(!0)}function N(O){let L=g.aggregateSignatures(O);return O[0]instanceof
f.Point?L:_.toBytes(L)}function M(O){let L=x.aggregateSignatures(O);return O[0]instanceof c.Point?L:B.toBytes(L)}function P(O,L,q,D){let C=L.map(it=>T(it,D));return g.
verifyBatch(O,C,q)}return c.Point.BASE.precompute(4),{longSignatures:g,shortSignatures:x,millerLoopBatch:d,pairing:u,pairingBatch:h,verifyBatch:P,fields:{Fr:r,Fp:t,
Fp2:n,Fp6:o,Fp12:s},params:{ateLoopSize:e.params.ateLoopSize,twistType:e.params.twistType,r:e.params.r,G1b:e.G1.b,G2b:e.G2.b},utils:m,getPublicKey:U,getPublicKeyForShortSignatures:E,
sign:A,signShortSignature:R,verify:k,verifyShortSignature:w,aggregatePublicKeys:v,aggregateSignatures:N,aggregateShortSignatures:M,G1:c,G2:f,Signature:_,ShortSignature:B}}var ks=BigInt(0),Wt=BigInt(1),wt=BigInt(2),Ns=BigInt(3);function Qr(e,t,r,n,o=1,s){let i=BigInt(s===void 0?n:s),c=r**BigInt(n),a=[];for(let f=0;f<o;f++){let l=BigInt(
f+1),d=[];for(let u=0,h=Wt;u<n;u++){let b=(l*h-l)/i%c;d.push(e.pow(t,b)),h*=r}a.push(d)}return a}function Ls(e,t,r){let n=t.pow(r,(e.ORDER-Wt)/Ns),o=t.pow(r,(e.
ORDER-Wt)/wt);function s(u,h){let b=t.mul(t.frobeniusMap(u,1),n),g=t.mul(t.frobeniusMap(h,1),o);return[b,g]}let i=t.pow(r,(e.ORDER**wt-Wt)/Ns),c=t.pow(r,(e.ORDER**
wt-Wt)/wt);if(!t.eql(c,t.neg(t.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function a(u,h){return[t.mul(u,i),t.neg(h)]}let f=u=>(h,b)=>{let g=b.toAffine(),
x=u(g.x,g.y);return h.fromAffine({x:x[0],y:x[1]})},l=f(s),d=f(a);return{psi:s,psi2:a,G2psi:l,G2psi2:d,PSI_X:n,PSI_Y:o,PSI2_X:i,PSI2_Y:c}}var Us=(e,t)=>{if(t.length!==
2)throw new Error("invalid tuple");let r=t.map(n=>e.create(n));return{c0:r[0],c1:r[1]}},Yr=class{constructor(t,r={}){this.MASK=Wt;let n=t.ORDER,o=n*n;this.Fp=t,
this.ORDER=o,this.BITS=zt(o),this.BYTES=Math.ceil(zt(o)/8),this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,c1:t.ZERO},this.Fp_NONRESIDUE=t.create(
r.NONRESIDUE||BigInt(-1)),this.Fp_div2=t.div(t.ONE,wt),this.NONRESIDUE=Us(t,r.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=Qr(t,this.Fp_NONRESIDUE,t.ORDER,2)[0],
this.mulByB=r.Fp2mulByB,Object.seal(this)}fromBigTuple(t){return Us(this.Fp,t)}create(t){return t}isValid({c0:t,c1:r}){function n(o,s){return typeof o=="bigint"&&
ks<=o&&o<s}return n(t,this.ORDER)&&n(r,this.ORDER)}is0({c0:t,c1:r}){return this.Fp.is0(t)&&this.Fp.is0(r)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}eql({
c0:t,c1:r},{c0:n,c1:o}){return this.Fp.eql(t,n)&&this.Fp.eql(r,o)}neg({c0:t,c1:r}){return{c0:this.Fp.neg(t),c1:this.Fp.neg(r)}}pow(t,r){return un(this,t,r)}invertBatch(t){
return _t(this,t)}add(t,r){let{c0:n,c1:o}=t,{c0:s,c1:i}=r;return{c0:this.Fp.add(n,s),c1:this.Fp.add(o,i)}}sub({c0:t,c1:r},{c0:n,c1:o}){return{c0:this.Fp.sub(t,n),
c1:this.Fp.sub(r,o)}}mul({c0:t,c1:r},n){let{Fp:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,c=o.mul(t,s),a=o.mul(r,i),f=o.
sub(c,a),l=o.sub(o.mul(o.add(t,r),o.add(s,i)),o.add(c,a));return{c0:f,c1:l}}sqr({c0:t,c1:r}){let{Fp:n}=this,o=n.add(t,r),s=n.sub(t,r),i=n.add(t,t);return{c0:n.mul(
o,s),c1:n.mul(i,r)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}div(t,r){let{Fp:n}=this;
return this.mul(t,typeof r=="bigint"?n.inv(n.create(r)):this.inv(r))}inv({c0:t,c1:r}){let{Fp:n}=this,o=n.inv(n.create(t*t+r*r));return{c0:n.mul(o,n.create(t)),c1:n.
mul(o,n.create(-r))}}sqrt(t){let{Fp:r}=this,n=this,{c0:o,c1:s}=t;if(r.is0(s))return fn(r,o)===1?n.create({c0:r.sqrt(o),c1:r.ZERO}):n.create({c0:r.ZERO,c1:r.sqrt(
r.div(o,this.Fp_NONRESIDUE))});let i=r.sqrt(r.sub(r.sqr(o),r.mul(r.sqr(s),this.Fp_NONRESIDUE))),c=r.mul(r.add(i,o),this.Fp_div2);fn(r,c)===-1&&(c=r.sub(c,i));let f=r.
sqrt(c),l=n.create({c0:f,c1:r.div(r.mul(s,this.Fp_div2),f)});if(!n.eql(n.sqr(l),t))throw new Error("Cannot find square root");let d=l,u=n.neg(d),{re:h,im:b}=n.reim(
d),{re:g,im:x}=n.reim(u);return b>x||b===x&&h>g?d:u}isOdd(t){let{re:r,im:n}=this.reim(t),o=r%wt,s=r===ks,i=n%wt;return BigInt(o||s&&i)==Wt}fromBytes(t){let{Fp:r}=this;
if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(r.BYTES))}}toBytes({
c0:t,c1:r}){return V(this.Fp.toBytes(t),this.Fp.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){return{c0:this.Fp.cmov(t,n,s),c1:this.Fp.cmov(r,o,s)}}reim({c0:t,c1:r}){
return{re:t,im:r}}Fp4Square(t,r){let n=this,o=n.sqr(t),s=n.sqr(r);return{first:n.add(n.mulByNonresidue(s),o),second:n.sub(n.sub(n.sqr(n.add(t,r)),o),s)}}mulByNonresidue({
c0:t,c1:r}){return this.mul({c0:t,c1:r},this.NONRESIDUE)}frobeniusMap({c0:t,c1:r},n){return{c0:t,c1:this.Fp.mul(r,this.FROBENIUS_COEFFICIENTS[n%2])}}},Xr=class{constructor(t){
this.MASK=Wt,this.Fp2=t,this.ORDER=t.ORDER,this.BITS=3*t.BITS,this.BYTES=3*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO,c2:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO,c2:t.ZERO};let{Fp:r}=t,n=Qr(t,t.NONRESIDUE,r.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=n[0],this.FROBENIUS_COEFFICIENTS_2=n[1],Object.seal(this)}add({
c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{c0:c.add(t,o),c1:c.add(r,s),c2:c.add(n,i)}}sub({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{
c0:c.sub(t,o),c1:c.sub(r,s),c2:c.sub(n,i)}}mul({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)};let{c0:i,
c1:c,c2:a}=o,f=s.mul(t,i),l=s.mul(r,c),d=s.mul(n,a);return{c0:s.add(f,s.mulByNonresidue(s.sub(s.mul(s.add(r,n),s.add(c,a)),s.add(l,d)))),c1:s.add(s.sub(s.mul(s.
add(t,r),s.add(i,c)),s.add(f,l)),s.mulByNonresidue(d)),c2:s.sub(s.add(l,s.mul(s.add(t,n),s.add(i,a))),s.add(f,d))}}sqr({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sqr(
t),i=o.mul(o.mul(t,r),wt),c=o.mul(o.mul(r,n),wt),a=o.sqr(n);return{c0:o.add(o.mulByNonresidue(c),s),c1:o.add(o.mulByNonresidue(a),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(t,r),n))),c),s),a)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}create(t){
return t}isValid({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.isValid(t)&&o.isValid(r)&&o.isValid(n)}is0({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.is0(t)&&o.is0(
r)&&o.is0(n)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}neg({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.neg(t),c1:o.neg(r),c2:o.neg(n)}}eql({c0:t,c1:r,
c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return c.eql(t,o)&&c.eql(r,s)&&c.eql(n,i)}sqrt(t){return Pe()}div(t,r){let{Fp2:n}=this,{Fp:o}=n;return this.mul(t,typeof r==
"bigint"?o.inv(o.create(r)):this.inv(r))}pow(t,r){return un(this,t,r)}invertBatch(t){return _t(this,t)}inv({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sub(o.sqr(t),o.
mulByNonresidue(o.mul(n,r))),i=o.sub(o.mulByNonresidue(o.sqr(n)),o.mul(t,r)),c=o.sub(o.sqr(r),o.mul(t,n)),a=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(n,i),o.mul(
r,c))),o.mul(t,s)));return{c0:o.mul(a,s),c1:o.mul(a,i),c2:o.mul(a,c)}}fromBytes(t){let{Fp2:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+t.length);let n=r.BYTES;return{c0:r.fromBytes(t.subarray(0,n)),c1:r.fromBytes(t.subarray(n,n*2)),c2:r.fromBytes(t.subarray(2*n))}}toBytes({c0:t,c1:r,c2:n}){
let{Fp2:o}=this;return V(o.toBytes(t),o.toBytes(r),o.toBytes(n))}cmov({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i},c){let{Fp2:a}=this;return{c0:a.cmov(t,o,c),c1:a.cmov(r,s,
c),c2:a.cmov(n,i,c)}}fromBigSix(t){let{Fp2:r}=this;if(!Array.isArray(t)||t.length!==6)throw new Error("invalid Fp6 usage");return{c0:r.fromBigTuple(t.slice(0,2)),
c1:r.fromBigTuple(t.slice(2,4)),c2:r.fromBigTuple(t.slice(4,6))}}frobeniusMap({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(t,o),c1:s.mul(s.frobeniusMap(
r,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(n,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.
mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)}}mulByNonresidue({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(n),c1:t,c2:r}}mul1({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(n,o)),c1:s.mul(t,o),c2:s.mul(r,o)}}mul01({c0:t,c1:r,c2:n},o,s){let{Fp2:i}=this,c=i.mul(t,o),a=i.mul(r,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(r,n),s),a)),c),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(t,r)),c),a),c2:i.add(i.sub(i.mul(i.add(t,n),o),c),a)}}},Wr=class{constructor(t,r){this.MASK=
Wt;let{Fp2:n}=t,{Fp:o}=n;this.Fp6=t,this.ORDER=n.ORDER,this.BITS=2*t.BITS,this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO},this.FROBENIUS_COEFFICIENTS=Qr(n,n.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=r.X_LEN,this.finalExponentiate=r.Fp12finalExponentiate}create(t){return t}isValid({
c0:t,c1:r}){let{Fp6:n}=this;return n.isValid(t)&&n.isValid(r)}is0({c0:t,c1:r}){let{Fp6:n}=this;return n.is0(t)&&n.is0(r)}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}neg({c0:t,c1:r}){let{Fp6:n}=this;return{c0:n.neg(t),c1:n.neg(r)}}eql({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return s.eql(t,n)&&s.eql(r,o)}sqrt(t){Pe()}inv({
c0:t,c1:r}){let{Fp6:n}=this,o=n.inv(n.sub(n.sqr(t),n.mulByNonresidue(n.sqr(r))));return{c0:n.mul(t,o),c1:n.neg(n.mul(r,o))}}div(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
Fp:s}=o;return this.mul(t,typeof r=="bigint"?s.inv(s.create(r)):this.inv(r))}pow(t,r){return un(this,t,r)}invertBatch(t){return _t(this,t)}add({c0:t,c1:r},{c0:n,
c1:o}){let{Fp6:s}=this;return{c0:s.add(t,n),c1:s.add(r,o)}}sub({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return{c0:s.sub(t,n),c1:s.sub(r,o)}}mul({c0:t,c1:r},n){let{
Fp6:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,c=o.mul(t,s),a=o.mul(r,i);return{c0:o.add(c,o.mulByNonresidue(a)),c1:o.sub(
o.mul(o.add(t,r),o.add(s,i)),o.add(c,a))}}sqr({c0:t,c1:r}){let{Fp6:n}=this,o=n.mul(t,r);return{c0:n.sub(n.sub(n.mul(n.add(n.mulByNonresidue(r),t),n.add(t,r)),o),
n.mulByNonresidue(o)),c1:n.add(o,o)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}fromBytes(t){
let{Fp6:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(
r.BYTES))}}toBytes({c0:t,c1:r}){let{Fp6:n}=this;return V(n.toBytes(t),n.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){let{Fp6:i}=this;return{c0:i.cmov(t,n,s),c1:i.
cmov(r,o,s)}}fromBigTwelve(t){let{Fp6:r}=this;return{c0:r.fromBigSix(t.slice(0,6)),c1:r.fromBigSix(t.slice(6,12))}}frobeniusMap(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
c0:s,c1:i,c2:c}=n.frobeniusMap(t.c1,r),a=this.FROBENIUS_COEFFICIENTS[r%12];return{c0:n.frobeniusMap(t.c0,r),c1:n.create({c0:o.mul(s,a),c1:o.mul(i,a),c2:o.mul(c,
a)})}}mulByFp2({c0:t,c1:r},n){let{Fp6:o}=this;return{c0:o.mulByFp2(t,n),c1:o.mulByFp2(r,n)}}conjugate({c0:t,c1:r}){return{c0:t,c1:this.Fp6.neg(r)}}mul014({c0:t,
c1:r},n,o,s){let{Fp6:i}=this,{Fp2:c}=i,a=i.mul01(t,n,o),f=i.mul1(r,s);return{c0:i.add(i.mulByNonresidue(f),a),c1:i.sub(i.sub(i.mul01(i.add(r,t),n,c.add(o,s)),a),
f)}}mul034({c0:t,c1:r},n,o,s){let{Fp6:i}=this,{Fp2:c}=i,a=i.create({c0:c.mul(t.c0,n),c1:c.mul(t.c1,n),c2:c.mul(t.c2,n)}),f=i.mul01(r,o,s),l=i.mul01(i.add(t,r),c.
add(n,o),s);return{c0:i.add(i.mulByNonresidue(f),a),c1:i.sub(l,i.add(a,f))}}_cyclotomicSquare({c0:t,c1:r}){let{Fp6:n}=this,{Fp2:o}=n,{c0:s,c1:i,c2:c}=t,{c0:a,c1:f,
c2:l}=r,{first:d,second:u}=o.Fp4Square(s,f),{first:h,second:b}=o.Fp4Square(a,c),{first:g,second:x}=o.Fp4Square(i,l),p=o.mulByNonresidue(x);return{c0:n.create({c0:o.
add(o.mul(o.sub(d,s),wt),d),c1:o.add(o.mul(o.sub(h,i),wt),h),c2:o.add(o.mul(o.sub(g,c),wt),g)}),c1:n.create({c0:o.add(o.mul(o.add(p,a),wt),p),c1:o.add(o.mul(o.add(
u,f),wt),u),c2:o.add(o.mul(o.add(b,l),wt),b)})}}_cyclotomicExp(t,r){let n=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)n=this._cyclotomicSquare(n),Jo(r,o)&&(n=this.
mul(n,t));return n}};function Rs(e){let t=yt(e.ORDER),r=new Yr(t,e),n=new Xr(r),o=new Wr(n,e);return{Fp:t,Fp2:r,Fp6:n,Fp12:o}}var dt=BigInt(0),Kn=BigInt(1),Ot=BigInt(2),Vn=BigInt(3),bn=BigInt(4),xe=BigInt("0xd201000000010000"),Zc=zt(xe),Re={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:dt,b:bn,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},Fc=yt(Re.n,{modFromBytes:!0,isLE:!0}),{Fp:H,Fp2:Z,Fp6:jc,
Fp12:j}=Rs({ORDER:Re.p,X_LEN:Zc,FP2_NONRESIDUE:[Kn,Kn],Fp2mulByB:({c0:e,c1:t})=>{let r=H.mul(e,bn),n=H.mul(t,bn);return{c0:H.sub(r,n),c1:H.add(r,n)}},Fp12finalExponentiate:e=>{
let t=xe,r=j.div(j.frobeniusMap(e,6),e),n=j.mul(j.frobeniusMap(r,2),r),o=j.conjugate(j._cyclotomicExp(n,t)),s=j.mul(j.conjugate(j._cyclotomicSquare(n)),o),i=j.conjugate(
j._cyclotomicExp(s,t)),c=j.conjugate(j._cyclotomicExp(i,t)),a=j.mul(j.conjugate(j._cyclotomicExp(c,t)),j._cyclotomicSquare(o)),f=j.conjugate(j._cyclotomicExp(a,
t)),l=j.frobeniusMap(j.mul(o,c),2),d=j.frobeniusMap(j.mul(i,n),3),u=j.frobeniusMap(j.mul(a,j.conjugate(n)),1),h=j.mul(j.mul(f,j.conjugate(s)),n);return j.mul(j.
mul(j.mul(l,d),u),h)}}),{G2psi:qs,G2psi2:Kc}=Ls(H,Z,Z.div(Z.ONE,Z.NONRESIDUE)),Jr=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",encodeDST:"BL\
S_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:H.ORDER,m:2,k:128,expand:"xmd",hash:cn}),no={p:Z.ORDER,n:Re.n,h:BigInt("0x5d543a95414e7f1091d50792876a202cd91de4547\
085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:Z.ZERO,b:Z.fromBigTuple([bn,bn]),Gx:Z.fromBigTuple([BigInt("0x024aa2b\
2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc\
7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:Z.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e1935486\
08b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},zn=pn(H.toBytes(dt),{infinity:!0,compressed:!0});
function $n(e){e=e.slice();let t=e[0]&224,r=!!(t>>7&1),n=!!(t>>6&1),o=!!(t>>5&1);return e[0]&=31,{compressed:r,infinity:n,sort:o,value:e}}function pn(e,t){if(e[0]&
224)throw new Error("setMask: non-empty mask");return t.compressed&&(e[0]|=128),t.infinity&&(e[0]|=64),t.sort&&(e[0]|=32),e}function Vc(e,t,r){let{BYTES:n,ORDER:o}=H,
s=t.is0(),{x:i,y:c}=t.toAffine();if(r){if(s)return zn.slice();let a=!!(c*Ot/o);return pn(Q(i,n),{compressed:!0,sort:a})}else return s?V(Uint8Array.of(64),new Uint8Array(
2*n-1)):V(Q(i,n),Q(c,n))}function to(e){e.assertValidity();let{BYTES:t,ORDER:r}=H,{x:n,y:o}=e.toAffine();if(e.is0())return zn.slice();let s=!!(o*Ot/r);return pn(
Q(n,t),{compressed:!0,sort:s})}function zc(e){let{compressed:t,infinity:r,sort:n,value:o}=$n(e),{BYTES:s,ORDER:i}=H;if(o.length===48&&t){let c=ut(o),a=H.create(
c&Nt(H.BITS));if(r){if(a!==dt)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:dt,y:dt}}let f=H.add(H.pow(a,Vn),H.create(Re.
b)),l=H.sqrt(f);if(!l)throw new Error("invalid G1 point: compressed point");return l*Ot/i!==BigInt(n)&&(l=H.neg(l)),{x:H.create(a),y:H.create(l)}}else if(o.length===
96&&!t){let c=ut(o.subarray(0,s)),a=ut(o.subarray(s));if(r){if(c!==dt||a!==dt)throw new Error("G1: non-empty point at infinity");return qt.G1.Point.ZERO.toAffine()}
return{x:H.create(c),y:H.create(a)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function Hs(e){let{infinity:t,sort:r,value:n}=$n(X("signature\
Hex",e,48)),o=H.ORDER,s=qt.G1.Point,i=ut(n);if(t)return s.ZERO;let c=H.create(i&Nt(H.BITS)),a=H.add(H.pow(c,Vn),H.create(Re.b)),f=H.sqrt(a);if(!f)throw new Error(
"invalid G1 point: compressed");let l=BigInt(r);f*Ot/o!==l&&(f=H.neg(f));let d=s.fromAffine({x:c,y:f});return d.assertValidity(),d}function $c(e,t,r){let{BYTES:n,
ORDER:o}=H,s=t.is0(),{x:i,y:c}=t.toAffine();if(r){if(s)return V(zn,Q(dt,n));let a=!!(c.c1===dt?c.c0*Ot/o:c.c1*Ot/o);return V(pn(Q(i.c1,n),{compressed:!0,sort:a}),
Q(i.c0,n))}else{if(s)return V(Uint8Array.of(64),new Uint8Array(4*n-1));let{re:a,im:f}=Z.reim(i),{re:l,im:d}=Z.reim(c);return V(Q(f,n),Q(a,n),Q(d,n),Q(l,n))}}function eo(e){
e.assertValidity();let{BYTES:t}=H;if(e.is0())return V(zn,Q(dt,t));let{x:r,y:n}=e.toAffine(),{re:o,im:s}=Z.reim(r),{re:i,im:c}=Z.reim(n),f=!!((c>dt?c*Ot:i*Ot)/H.
ORDER&Kn),l=o;return V(pn(Q(s,t),{sort:f,compressed:!0}),Q(l,t))}function Yc(e){let{BYTES:t,ORDER:r}=H,{compressed:n,infinity:o,sort:s,value:i}=$n(e);if(!n&&!o&&
s||!n&&o&&s||s&&o&&n)throw new Error("invalid encoding flag: "+(e[0]&224));let c=(a,f,l)=>ut(a.slice(f,l));if(i.length===96&&n){if(o){if(i.reduce((b,g)=>b!==0?g+
1:g,0)>0)throw new Error("invalid G2 point: compressed");return{x:Z.ZERO,y:Z.ZERO}}let a=c(i,0,t),f=c(i,t,2*t),l=Z.create({c0:H.create(f),c1:H.create(a)}),d=Z.add(
Z.pow(l,Vn),no.b),u=Z.sqrt(d),h=u.c1===dt?u.c0*Ot/r:u.c1*Ot/r?Kn:dt;return u=s&&h>0?u:Z.neg(u),{x:l,y:u}}else if(i.length===192&&!n){if(o){if(i.reduce((u,h)=>u!==
0?h+1:h,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:Z.ZERO,y:Z.ZERO}}let a=c(i,0*t,1*t),f=c(i,1*t,2*t),l=c(i,2*t,3*t),d=c(i,3*t,4*t);return{
x:Z.fromBigTuple([f,a]),y:Z.fromBigTuple([d,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function Ms(e){let{ORDER:t}=H,{infinity:r,sort:n,
value:o}=$n(X("signatureHex",e)),s=qt.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature length, expected 96/192 bytes");let c=ut(
o.slice(0,i)),a=ut(o.slice(i));if(r)return s.ZERO;let f=H.create(c&Nt(H.BITS)),l=H.create(a),d=Z.create({c0:l,c1:f}),u=Z.add(Z.pow(d,Vn),no.b),h=Z.sqrt(u);if(!h)
throw new Error("Failed to find a square root");let{re:b,im:g}=Z.reim(h),x=BigInt(n),p=g>dt&&g*Ot/t!==x,y=g===dt&&b*Ot/t!==x;(p||y)&&(h=Z.neg(h));let m=s.fromAffine(
{x:d,y:h});return m.assertValidity(),m}var qt=Ts({fields:{Fp:H,Fp2:Z,Fp6:jc,Fp12:j,Fr:Fc},G1:{...Re,Fp:H,htfDefaults:{...Jr,m:1,DST:"BLS_SIG_BLS12381G1_XMD:SHA-\
256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(e,t)=>{let r=BigInt("0x5f19672fdf76ce51ba69c6076a0f77eaddb3a93be6f89688de17d813620a000\
22e01fffffffefffe"),n=new e(H.mul(t.X,r),t.Y,t.Z);return t.multiplyUnsafe(xe).negate().multiplyUnsafe(xe).equals(n)},clearCofactor:(e,t)=>t.multiplyUnsafe(xe).add(
t),mapToCurve:ta,fromBytes:zc,toBytes:Vc,ShortSignature:{fromBytes(e){return W(e),Hs(e)},fromHex(e){return Hs(e)},toBytes(e){return to(e)},toRawBytes(e){return to(
e)},toHex(e){return z(to(e))}}},G2:{...no,Fp:Z,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f178731db956d82bf015d1212b02ec\
0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...Jr},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:ea,isTorsionFree:(e,t)=>t.
multiplyUnsafe(xe).negate().equals(qs(e,t)),clearCofactor:(e,t)=>{let r=xe,n=t.multiplyUnsafe(r).negate(),o=qs(e,t),s=t.double();return s=Kc(e,s),s=s.subtract(o),
o=n.add(o),o=o.multiplyUnsafe(r).negate(),s=s.add(o),s=s.subtract(n),s.subtract(t)},fromBytes:Yc,toBytes:$c,Signature:{fromBytes(e){return W(e),Ms(e)},fromHex(e){
return Ms(e)},toBytes(e){return eo(e)},toRawBytes(e){return eo(e)},toHex(e){return z(eo(e))}}},params:{ateLoopSize:xe,r:Re.n,xNegative:!0,twistType:"multiplicat\
ive"},htfDefaults:Jr,hash:cn}),Xc=Fr(Z,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6","0x5c759507e8e333e\
bb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6"],["0x0","0x11560bf17baa99bc32126fced787c88f984f87adf7ae0c7f9a208c6b4f20a418147\
2aaa9cb8d555526a9ffffffffc71a"],["0x11560bf17baa99bc32126fced787c88f984f87adf7ae0c7f9a208c6b4f20a4181472aaa9cb8d555526a9ffffffffc71e","0x8ab05f8bdd54cde190937e7\
6bc3e447cc27c3d6fbd7063fcd104635a790520c0a395554e5c6aaaa9354ffffffffe38d"],["0x171d6541fa38ccfaed6dea691f5fb614cb14b4e7f4e810aa22d6108f142b85757098e38d0f671c718\
8e2aaaaaaaa5ed1","0x0"]],[["0x0","0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaa63"],["0xc","0x1a0111ea397fe69\
a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaa9f"],["0x1","0x0"]],[["0x1530477c7ab4113b59a4c18b076d11930f7da5d4a07f649bf54439d8\
7d27e500fc8c25ebf8c92f6812cfc71c71c6d706","0x1530477c7ab4113b59a4c18b076d11930f7da5d4a07f649bf54439d87d27e500fc8c25ebf8c92f6812cfc71c71c6d706"],["0x0","0x5c7595\
07e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97be"],["0x11560bf17baa99bc32126fced787c88f984f87adf7ae0c7f9a208c6b4f20a418\
1472aaa9cb8d555526a9ffffffffc71c","0x8ab05f8bdd54cde190937e76bc3e447cc27c3d6fbd7063fcd104635a790520c0a395554e5c6aaaa9354ffffffffe38f"],["0x124c9ad43b6cf79bfbf70\
43de3811ad0761b0f37a1e26286b0e977c69aa274524e79097a56dc4bd9e1b371c71c718b10","0x0"]],[["0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabff\
feb153ffffb9feffffffffa8fb","0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffa8fb"],["0x0","0x1a0111ea397fe69a4b1b\
a7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffa9d3"],["0x12","0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabff\
feb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(e=>e.map(t=>Z.fromBigTuple(t.map(BigInt))))),Wc=Fr(H,[["0x11a05f2b1e833340b809101dd99815856b303e88a2d7005ff2627\
b56cdb4e2c85610c2d5f2e62d6eaeac1662734649b7","0x17294ed3e943ab2f0588bab22147a81c7c17e75b2f6a8417f565e33c70d1e86b4838f2a6f318c356e834eef1b3cb83bb","0xd54005db976\
78ec1d1048c5d10a9a1bce032473295983e56878e501ec68e25c958c3e3d2a09729fe0179f9dac9edcb0","0x1778e7166fcc6db74e0609d307e55412d7f5e4656a8dbf25f1b33289f1b330835336e25\
ce3107193c5b388641d9b6861","0xe99726a3199f4436642b4b3e4118e5499db995a1257fb3f086eeb65982fac18985a286f301e77c451154ce9ac8895d9","0x1630c3250d7313ff01d1201bf7a74a\
b5db3cb17dd952799b9ed3ab9097e68f90a0870d2dcae73d19cd13c1c66f652983","0xd6ed6553fe44d296a3726c38ae652bfb11586264f0f8ce19008e218f9c86b2a8da25128c1052ecaddd7f225a1\
39ed84","0x17b81e7701abdbe2e8743884d1117e53356de5ab275b4db1a682c62ef0f2753339b7c8f8c8f475af9ccb5618e3f0c88e","0x80d3cf1f9a78fc47b90b33563be990dc43b756ce79f5574a\
2c596c928c5d1de4fa295f296b74e956d71986a8497e317","0x169b1f8e1bcfa7c42e0c37515d138f22dd2ecb803a0c5c99676314baf4bb1b7fa3190b2edc0327797f241067be390c9e","0x10321da\
079ce07e272d8ec09d2565b0dfa7dccdde6787f96d50af36003b14866f69b771f8c285decca67df3f1605fb7b","0x6e08c248e260e70bd1e962381edee3d31d79d7e22c837bc23c0bf1bc24c6b68c24\
b1b80b64d391fa9c8ba2e8ba2d229"],["0x8ca8d548cff19ae18b2e62f4bd3fa6f01d5ef4ba35b48ba9c9588617fc8ac62b558d681be343df8993cf9fa40d21b1c","0x12561a5deb559c4348b47112\
98e536367041e8ca0cf0800c0126c2588c48bf5713daa8846cb026e9e5c8276ec82b3bff","0xb2962fe57a3225e8137e629bff2991f6f89416f5a718cd1fca64e00b11aceacd6a3d0967c94fedcfcc2\
39ba5cb83e19","0x3425581a58ae2fec83aafef7c40eb545b08243f16b1655154cca8abc28d6fd04976d5243eecf5c4130de8938dc62cd8","0x13a8e162022914a80a6f1d5f43e7a07dffdfc759a12\
062bb8d6b44e833b306da9bd29ba81f35781d539d395b3532a21e","0xe7355f8e4e667b955390f7f0506c6e9395735e9ce9cad4d0a43bcef24b8982f7400d24bc4228f11c02df9a29f6304a5","0x77\
2caacf16936190f3e0c63e0596721570f5799af53a1894e2e073062aede9cea73b3538f0de06cec2574496ee84a3a","0x14a7ac2a9d64a8b230b3f5b074cf01996e7f63c21bca68a81996e1cdf9822c\
580fa5b9489d11e2d311f7d99bbdcc5a5e","0xa10ecf6ada54f825e920b3dafc7a3cce07f8d1d7161366b74100da67f39883503826692abba43704776ec3a79a1d641","0x95fc13ab9e92ad4476d6e\
3eb3a56680f682b4ee96f7d03776df533978f31c1593174e4b4b7865002d6384d168ecdd0a","0x000000000000000000000000000000000000000000000000000000000000000000000000000000000\
000000000000001"],["0x90d97c81ba24ee0259d1f094980dcfa11ad138e48a869522b52af6c956543d3cd0c7aee9b3ba3c2be9845719707bb33","0x134996a104ee5811d51036d776fb46831223e9\
6c254f383d0f906343eb67ad34d6c56711962fa8bfe097e75a2e41c696","0xcc786baa966e66f4a384c86a3b49942552e2d658a31ce2c344be4b91400da7d26d521628b00523b8dfe240c72de1f6","\
0x1f86376e8981c217898751ad8746757d42aa7b90eeb791c09e4a3ec03251cf9de405aba9ec61deca6355c77b0e5f4cb","0x8cc03fdefe0ff135caf4fe2a21529c4195536fbe3ce50b879833fd2213\
51adc2ee7f8dc099040a841b6daecf2e8fedb","0x16603fca40634b6a2211e11db8f0a6a074a7d0d4afadb7bd76505c3d3ad5544e203f6326c95a807299b23ab13633a5f0","0x4ab0b9bcfac1bbcb2\
c977d027796b3ce75bb8ca2be184cb5231413c4d634f3747a87ac2460f415ec961f8855fe9d6f2","0x987c8d5333ab86fde9926bd2ca6c674170a05bfe3bdd81ffd038da6c26c842642f64550fedfe9\
35a15e4ca31870fb29","0x9fc4018bd96684be88c9e221e4da1bb8f3abd16679dc26c1e8b6e6a1f20cabe69d65201c78607a360370e577bdba587","0xe1bba7a1186bdb5223abde7ada14a23c42a0c\
a7915af6fe06985e7ed1e4d43b9b3f7055dd4eba6f2bafaaebca731c30","0x19713e47937cd1be0dfd0b8f1d43fb93cd2fcbcb6caf493fd1183e416389e61031bf3a5cce3fbafce813711ad011c132",
"0x18b46a908f36f6deb918c143fed2edcc523559b8aaf0c2462e6bfe7f911f643249d9cdf41b44d606ce07c8a4d0074d8e","0xb182cac101b9399d155096004f53f447aa7b12a3426b08ec02710e80\
7b4633f06c851c1919211f20d4c04f00b971ef8","0x245a394ad1eca9b72fc00ae7be315dc757b3b080d4c158013e6632d3c40659cc6cf90ad1c232a6442d9d3f5db980133","0x5c129645e44cf110\
2a159f748c4a3fc5e673d81d7e86568d9ab0f5d396a7ce46ba1049b6579afb7866b1e715475224b","0x15e6be4e990f03ce4ea50b3b42df2eb5cb181d8f84965a3957add4fa95af01b2b665027efec0\
1c7704b456be69c8b604"],["0x16112c4c3a9c98b252181140fad0eae9601a6de578980be6eec3232b5be72e7a07f3688ef60c206d01479253b03663c1","0x1962d75c2381201e1a0cbd6c43c348b8\
85c84ff731c4d59ca4a10356f453e01f78a4260763529e3532f6102c2e49a03d","0x58df3306640da276faaae7d6e8eb15778c4855551ae7f310c35a5dd279cd2eca6757cd636f96f891e2538b53dbf\
67f2","0x16b7d288798e5395f20d23bf89edb4d1d115c5dbddbcd30e123da489e726af41727364f2c28297ada8d26d98445f5416","0xbe0e079545f43e4b00cc912f8228ddcc6d19c9f0f69bbb0542\
eda0fc9dec916a20b15dc0fd2ededda39142311a5001d","0x8d9e5297186db2d9fb266eaac783182b70152c65550d881c5ecd87b6f0f5a6449f38db9dfa9cce202c6477faaf9b7ac","0x166007c08a\
99db2fc3ba8734ace9824b5eecfdfa8d0cf8ef5dd365bc400a0051d5fa9c01a58b1fb93d1a1399126a775c","0x16a3ef08be3ea7ea03bcddfabba6ff6ee5a4375efa1f4fd7feb34fd206357132b920f\
5b00801dee460ee415a15812ed9","0x1866c8ed336c61231a1be54fd1d74cc4f9fb0ce4c6af5920abc5750c4bf39b4852cfe2f7bb9248836b233d9d55535d4a","0x167a55cda70a6e1cea820597d94\
a84903216f763e13d87bb5308592e7ea7d4fbc7385ea3d529b35e346ef48bb8913f55","0x4d2f259eea405bd48f010a01ad2911d9c6dd039bb61a6290e591b36e636a5c871a5c29f4f83060400f8b49\
cba8f6aa8","0xaccbb67481d033ff5852c1e48c50c477f94ff8aefce42d28c0f9a88cea7913516f968986f7ebbea9684b529e2561092","0xad6b9514c767fe3c3613144b45f1496543346d98adf022\
67d5ceef9a00d9b8693000763e3b90ac11e99b138573345cc","0x2660400eb2e4f3b628bdd0d53cd76f2bf565b94e72927c1cb748df27942480e420517bd8714cc80d1fadc1326ed06f7","0xe0fa1d\
816ddc03e6b24255e0d7819c171c40f65e273b853324efcd6356caa205ca2f570f13497804415473a1d634b8f","0x000000000000000000000000000000000000000000000000000000000000000000\
000000000000000000000000000001"]].map(e=>e.map(t=>BigInt(t)))),Qc=Vr(H,{A:H.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac98936\
f8da0e0f97f5cf428082d584c1d")),B:H.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98e172be0")),Z:H.create(
BigInt(11))}),Jc=Vr(Z,{A:Z.create({c0:H.create(dt),c1:H.create(BigInt(240))}),B:Z.create({c0:H.create(BigInt(1012)),c1:H.create(BigInt(1012))}),Z:Z.create({c0:H.
create(BigInt(-2)),c1:H.create(BigInt(-1))})});function ta(e){let{x:t,y:r}=Qc(H.create(e[0]));return Wc(t,r)}function ea(e){let{x:t,y:r}=Jc(Z.fromBigTuple(e));return Xc(
t,r)}var{G1:Cs,G2:Ps,fields:{Fp12:Ds,Fr:Gs}}=qt,na="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",ra=48;function Zs(e,t){try{let r=e.fromBytes(t);return r.assertValidity(),
!r.is0()&&F(r.toBytes(!0),t)?r:null}catch{return null}}var ro=e=>Zs(Cs.Point,e),oo=e=>Zs(Ps.Point,e),Yn=e=>Cs.hashToCurve(e,{DST:na}),so=({c0:e,c1:t})=>G(...[t,
e].flatMap(r=>[r.c2,r.c1,r.c0]).flatMap(r=>[r.c1,r.c0]).map(r=>Q(r,ra))),Xn=()=>ut(ie(64))%(Gs.ORDER-1n)+1n;function io(e,t){let r=Xn();return e.multiply(r).add(
e.multiply(Gs.sub(t,r)))}var Ve=class e{constructor(t,r){this.bytes=t,this.hex=z(t),this.point=r}static from(t){let r=t&&oo(t);return t&&r&&new e(t,r)}signed(t,r){
let n=ro(r);return n!==null&&Ds.eql(qt.pairingBatch([{g1:n.negate(),g2:Ps.Point.BASE},{g1:Yn(t),g2:this.point}]),Ds.ONE)}},mn=null;function ot(e){if(!mn||mn.hex!==
e){let t=Ut(String(e).trim());if(mn=Ve.from(t),!mn)throw new TypeError("this is not the key of a cluster"+(t?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return mn}var at=class e{#t;constructor(t){S(typeof t=="object"&&t!==null&&!Array.isArray(t),"encoding","expected a JSON object"),this.#t=t}object(t){return new e(this.#t[t])}any(t){
return this.#t[t]??null}array(t){let r=this.#t[t]??[];return S(Array.isArray(r),"encoding",`${t} is not an array`),r}flag(t){return this.any(t)!==null&&this.boolean(
t)}boolean(t){let r=this.#t[t];return S(typeof r=="boolean","encoding",`${t} is neither true nor false`),r}integer(t){let r=this.#t[t]??0;return S(typeof r=="nu\
mber"&&Number.isSafeInteger(r)&&r>=0,"encoding",`${t} is not an integer from 0 to 2^53 - 1`),r}string(t){let r=this.#t[t]??"";return S(typeof r=="string","encod\
ing",`${t} is not a string`),r}base64(t){let r=be(this.string(t));return S(r,"encoding",`${t} is not base64`),r}hex(t,r){let n=(this.#t[t]??null)===null?new Uint8Array(
r??0):Ut(this.string(t));return S(n,"encoding",`${t} is not hexadecimal`),S(r===void 0||n.length===r,"encoding",`${t} does not have ${r} bytes`),n}};function gn(e){let t=Object.prototype.toString.call(e);return t==="[object ArrayBuffer]"?new Uint8Array(e):t==="[object Uint8Array]"&&ArrayBuffer.isView(e)?new Uint8Array(
e.buffer,e.byteOffset,e.byteLength):null}var oa=1<<20;function Fs(e,t){let r=typeof e=="string"?e:gn(e);if(r===null)throw new TypeError(`${t} is neither text no\
r bytes`);if(r.length>oa)throw new TypeError(`${t} is too large`);return typeof r=="string"?r.replace(/^\uFEFF/,""):co(r)}var co=e=>new TextDecoder(e[0]===255?"\
utf-16le":e[0]===254?"utf-16be":"utf-8").decode(e),sa=/PRIVATE KEY-----|PuTTY-User-Key-File|b3BlbnNzaC1rZXktdj|CAQ[AE]wBQYDK2VwBCIE|LS0tLS1CRUdJTiB(PUEVOU1NI|QUklWQVRF)/,
ao=e=>sa.test(e);function js(e){let t=gn(e);return t?co(t):typeof e=="string"?e:null}function Ks(e){try{return JSON.parse(e.trim())}catch{throw new pt("encoding","the text is no\
t JSON")}}function Qt(e){let t=js(e);return t===null?e:Ks(t)}function Vs(e){let t=js(e);if(t!==null)return t.split(/(?<=\})[ \t\r]*\n\s*(?=\{)/).flatMap(Ks);if(typeof e==
"object"&&e!==null&&Symbol.iterator in e)return e;if(Object.prototype.toString.call(e)==="[object Object]")return[e];throw new TypeError("the proof of a topic i\
s an array of pages, one page, or the text or bytes of a file with them")}var qe=Lt(Bt({header:ge,certificate:nt,key:nt,members:lt}));function Wn(e,t,r){let n=r&&Ve.from(Ut(r.named));return!n||n.hex===t.hex||!n.signed(r.message,r.certificate)?
new pt("key",e):Object.assign(new pt("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function zs(e,t,r){t.forEach(
({header:s,key:i,members:c},a)=>{S(s.last&&F(s.next,K("abad/next/v1",i,c)),"key","a link's block does not name its key"),S(a===0||s.era>t[a-1].header.era,"key",
"the links are not in the order of their eras")});let n=[],o=e;for(let s of t.slice(t.findLastIndex(i=>F(i.key,e.bytes))+1)){if(!o.signed(Dn(s.header),s.certificate))
throw n.length===0?Wn("the links do not begin with the trusted key",o,r):new pt("key","a link is not signed by the key before it");n.push({era:s.header.era,key:o});
let i=Ve.from(s.key);S(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:n}}function Qn(e,t,r,n){let{key:o,earlier:s}=zs(e,t,r);if(r.named!==""&&r.named!==
o.hex)throw Wn("the proof names a key that does not follow from the trusted one",o,r);return S(o.signed(r.message,r.certificate),"certificate",`the ${n} is not \
signed by this key`),{key:o,earlier:s}}function ia(e,t){tt(arguments,2);let r=ot(e),n=new at(Qt(t)),o=n.string("key"),s=zs(r,vt(qe,n.base64("links"),"encoding"));
return S(s.key.hex===o,"key","the links do not lead to the named key"),{key:o}}var yn=({topic:e,value:t})=>G("abad/attested/v1",K(e),K(t));function ca(e,t){tt(arguments,2);let r=ot(e),n=new at(Qt(t)),o=n.string("name"),s=n.boolean("value"),
i=n.object("proof"),c=i.string("key"),a=i.hex("certificate"),f=G("abad/decided/v1",i.hex("cluster",32),de(i.integer("era")),K(o),Uint8Array.of(Number(s))),l=r.signed(
f,a);if(!l&&c!==""&&c!==r.hex)throw Wn("the decision names another key",r,{named:c,message:f,certificate:a});return S(l,"certificate","the decision is not signe\
d by this key"),{name:o,value:s}}function aa(e,t){tt(arguments,2);let r=ot(e),n=new at(Qt(t)),o={topic:n.string("topic"),value:n.base64("value")};return S(r.signed(
yn(o),n.hex("certificate")),"certificate","the attestation is not signed by this key"),o}function fa(e,t){tt(arguments,2);let r=ot(e),n=new at(Qt(t)),o=n.integer(
"round"),s=n.hex("signature"),i=K(s);return S(n.string("randomness")===z(i),"value","the randomness is not the hash of the signature"),S(r.signed(K(de(o)),s),"c\
ertificate","the round is not signed by this key"),{round:o,randomness:i}}var we=BigInt(0),st=BigInt(1),fo=BigInt(2),ua=BigInt(8);function la(e,t,r,n){let o=e.sqr(r),s=e.sqr(n),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));
return e.eql(i,c)}function da(e,t={}){let r=Fn("edwards",e,t,t.FpFnLE),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i}=s;$t(t,{},{uvRatio:"function"});let c=fo<<BigInt(o.BYTES*8)-
st,a=x=>n.create(x),f=t.uvRatio||((x,p)=>{try{return{isValid:!0,value:n.sqrt(n.div(x,p))}}catch{return{isValid:!1,value:we}}});if(!la(n,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(x,p,y=!1){let m=y?st:we;return Ln("coordinate "+x,p,m,c),p}function d(x){if(!(x instanceof b))throw new Error("E\
xtendedPoint expected")}let u=le((x,p)=>{let{X:y,Y:m,Z:B}=x,_=x.is0();p==null&&(p=_?ua:n.inv(B));let I=a(y*p),T=a(m*p),U=n.mul(B,p);if(_)return{x:we,y:st};if(U!==
st)throw new Error("invZ was invalid");return{x:I,y:T}}),h=le(x=>{let{a:p,d:y}=s;if(x.is0())throw new Error("bad point: ZERO");let{X:m,Y:B,Z:_,T:I}=x,T=a(m*m),U=a(
B*B),E=a(_*_),A=a(E*E),R=a(T*p),k=a(E*a(R+U)),w=a(A+a(y*a(T*U)));if(k!==w)throw new Error("bad point: equation left != right (1)");let v=a(m*B),N=a(_*I);if(v!==
N)throw new Error("bad point: equation left != right (2)");return!0});class b{constructor(p,y,m,B){this.X=l("x",p),this.Y=l("y",y),this.Z=l("z",m,!0),this.T=l("\
t",B),Object.freeze(this)}static CURVE(){return s}static fromAffine(p){if(p instanceof b)throw new Error("extended point not allowed");let{x:y,y:m}=p||{};return l(
"x",y),l("y",m),new b(y,m,st,a(y*m))}static fromBytes(p,y=!1){let m=n.BYTES,{a:B,d:_}=s;p=Nr(ue(p,m,"point")),ke(y,"zip215");let I=Nr(p),T=p[m-1];I[m-1]=T&-129;
let U=mt(I),E=y?c:n.ORDER;Ln("point.y",U,we,E);let A=a(U*U),R=a(A-st),k=a(_*A-B),{isValid:w,value:v}=f(R,k);if(!w)throw new Error("bad point: invalid y coordina\
te");let N=(v&st)===st,M=(T&128)!==0;if(!y&&v===we&&M)throw new Error("bad point: x=0 and x_0=1");return M!==N&&(v=a(-v)),b.fromAffine({x:v,y:U})}static fromHex(p,y=!1){
return b.fromBytes(X("point",p),y)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(p=8,y=!0){return g.createCache(this,p),y||this.multiply(
fo),this}assertValidity(){h(this)}equals(p){d(p);let{X:y,Y:m,Z:B}=this,{X:_,Y:I,Z:T}=p,U=a(y*T),E=a(_*B),A=a(m*T),R=a(I*B);return U===E&&A===R}is0(){return this.
equals(b.ZERO)}negate(){return new b(a(-this.X),this.Y,this.Z,a(-this.T))}double(){let{a:p}=s,{X:y,Y:m,Z:B}=this,_=a(y*y),I=a(m*m),T=a(fo*a(B*B)),U=a(p*_),E=y+m,
A=a(a(E*E)-_-I),R=U+I,k=R-T,w=U-I,v=a(A*k),N=a(R*w),M=a(A*w),P=a(k*R);return new b(v,N,P,M)}add(p){d(p);let{a:y,d:m}=s,{X:B,Y:_,Z:I,T}=this,{X:U,Y:E,Z:A,T:R}=p,
k=a(B*U),w=a(_*E),v=a(T*m*R),N=a(I*A),M=a((B+_)*(U+E)-k-w),P=N-v,O=N+v,L=a(w-y*k),q=a(M*P),D=a(O*L),C=a(M*L),it=a(P*O);return new b(q,D,it,C)}subtract(p){return this.
add(p.negate())}multiply(p){if(!o.isValidNot0(p))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:y,f:m}=g.cached(this,p,B=>At(b,B));return At(
b,[y,m])[0]}multiplyUnsafe(p,y=b.ZERO){if(!o.isValid(p))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return p===we?b.ZERO:this.is0()||p===st?this:
g.unsafe(this,p,m=>At(b,m),y)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return g.unsafe(this,s.n).is0()}toAffine(p){return u(this,p)}clearCofactor(){
return i===st?this:this.multiplyUnsafe(i)}toBytes(){let{x:p,y}=this.toAffine(),m=n.toBytes(y);return m[m.length-1]|=p&st?128:0,m}toHex(){return z(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(p){
return At(b,p)}static msm(p,y){return Fe(b,o,p,y)}_setWindowSize(p){this.precompute(p)}toRawBytes(){return this.toBytes()}}b.BASE=new b(s.Gx,s.Gy,st,a(s.Gx*s.Gy)),
b.ZERO=new b(we,st,st,we),b.Fp=n,b.Fn=o;let g=new Ze(b,o.BITS);return b.BASE.precompute(8),b}var Jn=class{constructor(t){this.ep=t}static fromBytes(t){Pe()}static fromHex(t){
Pe()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(t){return this.
ep.toAffine(t)}toHex(){return z(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(t){return this.assertSame(t),
this.init(this.ep.add(t.ep))}subtract(t){return this.assertSame(t),this.init(this.ep.subtract(t.ep))}multiply(t){return this.init(this.ep.multiply(t))}multiplyUnsafe(t){
return this.init(this.ep.multiplyUnsafe(t))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(t,r){return this.
init(this.ep.precompute(t,r))}toRawBytes(){return this.toBytes()}};function ha(e,t,r={}){if(typeof t!="function")throw new Error('"hash" function param is requi\
red');$t(r,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:n}=r,{BASE:o,Fp:s,Fn:i}=e,
c=r.randomBytes||ie,a=r.adjustScalarBytes||(E=>E),f=r.domain||((E,A,R)=>{if(ke(R,"phflag"),A.length||R)throw new Error("Contexts/pre-hash are not supported");return E});
function l(E){return i.create(mt(E))}function d(E){let A=m.secretKey;E=X("private key",E,A);let R=X("hashed private key",t(E),2*A),k=a(R.slice(0,A)),w=R.slice(A,
2*A),v=l(k);return{head:k,prefix:w,scalar:v}}function u(E){let{head:A,prefix:R,scalar:k}=d(E),w=o.multiply(k),v=w.toBytes();return{head:A,prefix:R,scalar:k,point:w,
pointBytes:v}}function h(E){return u(E).pointBytes}function b(E=Uint8Array.of(),...A){let R=V(...A);return l(t(f(R,X("context",E),!!n)))}function g(E,A,R={}){E=
X("message",E),n&&(E=n(E));let{prefix:k,scalar:w,pointBytes:v}=u(A),N=b(R.context,k,E),M=o.multiply(N).toBytes(),P=b(R.context,M,v,E),O=i.create(N+P*w);if(!i.isValid(
O))throw new Error("sign failed: invalid s");let L=V(M,i.toBytes(O));return ue(L,m.signature,"result")}let x={zip215:!0};function p(E,A,R,k=x){let{context:w,zip215:v}=k,
N=m.signature;E=X("signature",E,N),A=X("message",A),R=X("publicKey",R,m.publicKey),v!==void 0&&ke(v,"zip215"),n&&(A=n(A));let M=N/2,P=E.subarray(0,M),O=mt(E.subarray(
M,N)),L,q,D;try{L=e.fromBytes(R,v),q=e.fromBytes(P,v),D=o.multiplyUnsafe(O)}catch{return!1}if(!v&&L.isSmallOrder())return!1;let C=b(w,q.toBytes(),L.toBytes(),A);
return q.add(L.multiplyUnsafe(C)).subtract(D).clearCofactor().is0()}let y=s.BYTES,m={secretKey:y,publicKey:y,signature:2*y,seed:y};function B(E=c(m.seed)){return ue(
E,m.seed,"seed")}function _(E){let A=U.randomSecretKey(E);return{secretKey:A,publicKey:h(A)}}function I(E){return Ct(E)&&E.length===i.BYTES}function T(E,A){try{
return!!e.fromBytes(E,A)}catch{return!1}}let U={getExtendedPublicKey:u,randomSecretKey:B,isValidSecretKey:I,isValidPublicKey:T,toMontgomery(E){let{y:A}=e.fromBytes(
E),R=m.publicKey,k=R===32;if(!k&&R!==57)throw new Error("only defined for 25519 and 448");let w=k?s.div(st+A,st-A):s.div(A-st,A+st);return s.toBytes(w)},toMontgomerySecret(E){
let A=m.secretKey;ue(E,A);let R=t(E.subarray(0,A));return a(R).subarray(0,A)},randomPrivateKey:B,precompute(E=8,A=e.BASE){return A.precompute(E,!1)}};return Object.
freeze({keygen:_,getPublicKey:h,sign:g,verify:p,utils:U,Point:e,lengths:m})}function ba(e){let t={a:e.a,d:e.d,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=yt(
t.n,e.nBitLength,!0),o={Fp:r,Fn:n,uvRatio:e.uvRatio},s={randomBytes:e.randomBytes,adjustScalarBytes:e.adjustScalarBytes,domain:e.domain,prehash:e.prehash,mapToCurve:e.
mapToCurve};return{CURVE:t,curveOpts:o,hash:e.hash,eddsaOpts:s}}function pa(e,t){let r=t.Point;return Object.assign({},t,{ExtendedPoint:r,CURVE:e,nBitLength:r.Fn.
BITS,nByteLength:r.Fn.BYTES})}function $s(e){let{CURVE:t,curveOpts:r,hash:n,eddsaOpts:o}=ba(e),s=da(t,r),i=ha(s,n,o);return pa(e,i)}var ma=BigInt(0),Jt=BigInt(1),Ys=BigInt(2),R0=BigInt(3),ga=BigInt(5),ya=BigInt(8),ze=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
xn={p:ze,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:ya,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function xa(e){let t=BigInt(10),r=BigInt(20),n=BigInt(40),o=BigInt(80),
s=ze,c=e*e%s*e%s,a=Rt(c,Ys,s)*c%s,f=Rt(a,Jt,s)*e%s,l=Rt(f,ga,s)*f%s,d=Rt(l,t,s)*l%s,u=Rt(d,r,s)*d%s,h=Rt(u,n,s)*u%s,b=Rt(h,o,s)*h%s,g=Rt(b,o,s)*h%s,x=Rt(g,t,s)*
l%s;return{pow_p_5_8:Rt(x,Ys,s)*e%s,b2:c}}function wa(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}var uo=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function bo(e,t){let r=ze,n=Y(t*t*t,r),o=Y(n*n*t,r),s=xa(e*o).pow_p_5_8,i=Y(e*n*s,r),c=Y(t*i*i,r),a=i,f=Y(i*uo,r),l=c===e,d=c===
Y(-e,r),u=c===Y(-e*uo,r);return l&&(i=a),(d||u)&&(i=f),Yt(i,r)&&(i=Y(-i,r)),{isValid:l||d,value:i}}var Be=yt(xn.p,{isLE:!0}),Ba=yt(xn.n,{isLE:!0}),Ea={...xn,Fp:Be,
hash:Te,adjustScalarBytes:wa,uvRatio:bo},Et=$s(Ea);var lo=uo,va=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),Sa=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),_a=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),Aa=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),Xs=e=>bo(Jt,e),Oa=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),ho=e=>Et.Point.
Fp.create(mt(e)&Oa);function Ws(e){let{d:t}=xn,r=ze,n=p=>Be.create(p),o=n(lo*e*e),s=n((o+Jt)*_a),i=BigInt(-1),c=n((i-t*o)*n(o+t)),{isValid:a,value:f}=bo(s,c),l=n(
f*e);Yt(l,r)||(l=n(-l)),a||(f=l),a||(i=o);let d=n(i*(o-Jt)*Aa-c),u=f*f,h=n((f+f)*c),b=n(d*va),g=n(Jt-u),x=n(Jt+u);return new Et.Point(n(h*x),n(g*b),n(b*x),n(h*g))}
function Ia(e){W(e,64);let t=ho(e.subarray(0,32)),r=Ws(t),n=ho(e.subarray(32,64)),o=Ws(n);return new Zt(r.add(o))}var Zt=class e extends Jn{constructor(t){super(
t)}static fromAffine(t){return new e(Et.Point.fromAffine(t))}assertSame(t){if(!(t instanceof e))throw new Error("RistrettoPoint expected")}init(t){return new e(
t)}static hashToCurve(t){return Ia(X("ristrettoHash",t,64))}static fromBytes(t){W(t,32);let{a:r,d:n}=xn,o=ze,s=B=>Be.create(B),i=ho(t);if(!F(Be.toBytes(i),t)||Yt(
i,o))throw new Error("invalid ristretto255 encoding 1");let c=s(i*i),a=s(Jt+r*c),f=s(Jt-r*c),l=s(a*a),d=s(f*f),u=s(r*n*l-d),{isValid:h,value:b}=Xs(s(u*d)),g=s(b*
f),x=s(b*g*u),p=s((i+i)*g);Yt(p,o)&&(p=s(-p));let y=s(a*x),m=s(p*y);if(!h||Yt(m,o)||y===ma)throw new Error("invalid ristretto255 encoding 2");return new e(new Et.
Point(p,y,Jt,m))}static fromHex(t){return e.fromBytes(X("ristrettoHex",t,32))}static msm(t,r){return Fe(e,Et.Point.Fn,t,r)}toBytes(){let{X:t,Y:r,Z:n,T:o}=this.ep,
s=ze,i=x=>Be.create(x),c=i(i(n+r)*i(n-r)),a=i(t*r),f=i(a*a),{value:l}=Xs(i(c*f)),d=i(l*c),u=i(l*a),h=i(d*u*o),b;if(Yt(o*h,s)){let x=i(r*lo),p=i(t*lo);t=x,r=p,b=
i(d*Sa)}else b=u;Yt(t*h,s)&&(r=i(-r));let g=i((n-r)*b);return Yt(g,s)&&(g=i(-g)),Be.toBytes(g)}equals(t){this.assertSame(t);let{X:r,Y:n}=this.ep,{X:o,Y:s}=t.ep,
i=f=>Be.create(f),c=i(r*s)===i(n*o),a=i(n*s)===i(r*o);return c||a}is0(){return this.equals(e.ZERO)}};Zt.BASE=new Zt(Et.Point.BASE);Zt.ZERO=new Zt(Et.Point.ZERO);
Zt.Fp=Be;Zt.Fn=Ba;var Ta={Point:Zt};var Qs=32,Js=G("\0\0\0\vssh-ed25519\0\0\0 "),ti=Uint8Array.of(48,42,48,5,6,3,43,101,112,3,33,0),ka=/^(---- BEGIN SSH2 PUBLIC KEY ----|-----BEGIN PUBLIC KEY-----)$/,
Na=/^(---- END SSH2 PUBLIC KEY ----|-----END PUBLIC KEY-----)$/,Ua=/^(sk-)?(ssh-(ed25519|rsa|dss)|ecdsa-sha2-nistp\d{3})(-cert-v01)?(@openssh\.com)?$/,La=/^@|=|(^|,)(restrict|cert-authority|verify-required|no-touch-required|(no-)?(pty|user-rc|(agent|port|x11)-forwarding))(,|$)/i,
Ra=/AAAA[A-Za-z0-9+/]{60}/,Ee='a public key like "ssh-ed25519 AAAA..."',qa=e=>new TypeError(`this key has the type ${e}: writers have plain Ed25519 keys, not ce\
rtificates or keys on a security token`),tr=(e,t)=>t?.length===e.length+Qs&&F(t.subarray(0,e.length),e)?t.slice(e.length):null;function Ha(e){let t=e.split(/\s+/),
r=t.findIndex(o=>Ua.test(o));if(e.startsWith("SHA256:"))throw new TypeError(`this is a fingerprint, and not ${Ee}`);if(e.startsWith("{"))throw new TypeError(`th\
is is JSON, such as a JWK, and not ${Ee}`);if(e.startsWith("-----BEGIN "))throw new TypeError(`this is a certificate or another kind of PEM, and not ${Ee}`);if(r<
0)throw new TypeError(`this is not ${Ee}, or the content of a file with one`);if(Ra.test(t.slice(r+2).join(" "))||(t[r+1]??"").includes("ssh-"))throw new TypeError(
"one line has several keys: give each a line of its own");if(t[r]!=="ssh-ed25519")throw qa(t[r]);if(r>1||r===1&&La.test(t[0]))throw new TypeError("this line of \
authorized_keys or allowed_signers has options before the key, which a topic cannot enforce: remove them");let n=tr(Js,be(t[r+1]??""));if(!n)throw new TypeError(
"this public key is damaged");return n}function Ma(e){let t=e.filter((o,s)=>!o.includes(":")&&!e[s-1]?.endsWith("\\")),r=be(t.join("")),n=tr(Js,r)??tr(ti,r);if(!n)
throw new TypeError("this public key of RFC 4716 or PEM is damaged, or is not an Ed25519 key");return n}function ei(e){let t=gn(e),r=tr(ti,t);if(r)return[r];if(t?.
length===Qs)throw new TypeError(`32 raw bytes could be a private key: pass ${Ee}, or its export as "spki"`);if(!t&&typeof e!="string")throw new TypeError(`this \
is not ${Ee}: pass the publicKey of a signer, or the export of a CryptoKey or KeyObject as "spki"`);let n=Fs(e,"the key");if(ao(n)||t&&ao(he(t)))throw new TypeError(
`this is a private key, and not ${Ee}`);let o=[],s=null;for(let i of n.split(/[\r\n]+/).map(c=>c.trim()))s&&Na.test(i)?(o.push(Ma(s)),s=null):s?s.push(i):ka.test(
i)?s=[]:i!==""&&!i.startsWith("#")&&o.push(Ha(i));if(s)throw new TypeError("this public key of RFC 4716 or PEM lacks its last line");if(o.length===0)throw new TypeError(
`this is empty, and not ${Ee}`);return o}var Ye="ssh-ed25519",si="abad-entry",ii="sha512",ni=`-----BEGIN SSH SIGNATURE-----
`,ri=`-----END SSH SIGNATURE-----
`,Da=32,oi=64,Ca=255,Pa=100,Ga=512,$e=(...e)=>G(...e.flatMap(t=>{let r=G(t),n=new Uint8Array(4);return St(n).setUint32(0,r.length),[n,r]})),po=e=>`${Ye} ${he($e(
Ye,e))}`,Xe="ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"+"A".repeat(43);function mo(e){let t=e.length===Xe.length?be(e.slice(Ye.length+1))?.slice(-Da):null;return t&&
po(t)===e?t:null}function He(e){let t=typeof e=="string"&&mo(e);if(t)return{text:e,bytes:t};let[r,...n]=ei(e),o=po(r);if(n.some(s=>po(s)!==o))throw new TypeError(
"this has several keys, where one is needed");return{text:o,bytes:r}}function Za(e){return tt(arguments,1),"SHA256:"+he(K($e(Ye,He(e).bytes))).replace("=","")}var ci=e=>e.
length<=Ca&&e.split("/").every(t=>/^[a-z0-9._@:+-]+$/.test(t)&&t!=="."&&t!==".."),wn=e=>e?`owner ${e.owner}
`+[...e.writers,...e.anybody?["anybody"]:[]].map(t=>`writer ${t}
`).join(""):"",ai=({owner:e,writers:t,anybody:r})=>e!==Xe&&t.length<=(r?0:Pa),Fa=/^abad-entry\/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce [\w-]{1,64}\n(?:if-(count|version) (0|[1-9]\d{0,15})\n)?\n$/;
function fi(e){let[,t,r,n,o="0"]=Fa.exec(e)??[];return!t||!Number.isSafeInteger(Number(o))?null:{cluster:t,topic:r,change:n==="version",ifCount:n==="count"?Number(
o):null}}function ui(e,t){let r=e.length<=Ga&&be(e.slice(ni.length,-ri.length).replaceAll(`
`,""))?.slice(-oi);if(!r||r.length!==oi)return null;let n=G("SSHSIG\0\0\0",$e($e(Ye,t),si,et,ii,$e(Ye,r)));return e===ni+he(n).replace(/.{1,70}/g,`$&
`)+ri?r:null}var ja=e=>G("SSHSIG",$e(si,et,ii,Te(e)));function li(e,t,r){let{Point:n}=Et,o=r.subarray(0,32),s=mt(r.subarray(32)),i=n.Fn.create(mt(Te(G(o,e,ja(t)))));
try{return n.BASE.multiplyUnsafe(s).subtract(n.fromBytes(e,!0).multiplyUnsafe(i)).subtract(n.fromBytes(o,!0)).isSmallOrder()}catch{return!1}}var ve=32,go=72,Ka=16,Va=0,za=1,$a=80,Ya=88,yo=98,We=new Uint8Array(ve);function nr({topic:e,writer:t,changes:r}){let n=K(r?"c":t?"w":"e",t?He(t).bytes:We,e);return n.
set(K(e).subarray(0,3)),n}var rr=(e,t)=>G(t.digest,He(t.writer).bytes,...[t.block,t.index,t.time,t.number].map(de),Uint8Array.of(t.change?1:0,e.length),e,wn(t.policy));
function or(e){let t=r=>e.length<yo?0:Number(St(e).getBigUint64(r));return{number:t(Ya),time:t($a)}}function di(e){let t=new TextDecoder().decode(e.subarray(yo+
e[yo-1])).split(`
`).slice(0,-1),[r,...n]=t.map(s=>s.slice(s.indexOf(" ")+1)),o=n[0]==="anybody";return{owner:r,writers:o?[]:n,anybody:o}}function sr(e,t,r){let n={count:0n,root:We},
o=0;for(let s=e;!F(s,We);o++){let i=r[o];if(S(i&&F(K(i),s),"list","the path does not lead from the signed root"),i[0]===za&&i.length===1+Ka*ve&&o<2*ve){let a=1+
ve*(o%2?t[o>>1]&15:t[o>>1]>>4);s=i.subarray(a,a+ve);continue}S(i[0]===Va&&i.length%go===1,"list","a node of the map is malformed");let c=1;for(;c<i.length&&!F(i.
subarray(c,c+ve),t);)c+=go;c<i.length&&(n={count:St(i).getBigUint64(c+ve),root:i.subarray(c+ve+8,c+go)}),s=We}return S(o===r.length,"list","the path is too long"),
n}function ir(e,t,r,n){let o=t+r.length,s=new Map,i=0;function c(a,f){if(a===f)return We;let l=s.get(`${a} ${f}`);if(l)return l;if(f<=t||a>=o)l=n[i++]??We;else if(f-
a===1)l=Pn(r[a-t]);else{let d=hi(a,f);l=an(c(a,d),c(d,f))}return s.set(`${a} ${f}`,l),l}return S(F(c(0,e.count),e.root)&&i===n.length,"range","the entries are n\
ot those of the signed list"),c}function hi(e,t){let r=1;for(;2*r<t-e;)r*=2;return e+r}function er(e,t,r,n){if(t<=r||e>=n)return[[e,t]];if(e>=r&&t<=n)return[];let o=hi(
e,t);return[...er(e,o,r,n),...er(o,t,r,n)]}var bi=1e3,pi=32;function cr(e){let t=e??Xe;return S(typeof t=="string"&&mo(t),"encoding","a writer's key is malformed"),t}var Xa=e=>({owner:cr(e.any("owner")),
writers:e.array("writers").map(cr),anybody:e.flag("anybody")});function Wa(e){let t=new at(e??{});return{number:t.integer("number"),block:t.integer("block"),index:t.
integer("index"),time:t.integer("time"),writer:cr(t.any("writer")),digest:t.hex("digest",pi),change:t.flag("change"),policy:t.any("policy")===null?null:Xa(t.object(
"policy")),pruned:t.flag("pruned"),header:t.string("header"),value:t.base64("value"),signature:t.string("signature")}}function Qe(e){let t=new at(e),r=t.array("\
entries");S(r.length<=bi,"encoding",`the page has more than ${bi} entries`);let n={cluster:z(t.hex("cluster",pi)),topic:t.string("topic"),writer:t.any("writer")===
null?null:cr(t.any("writer")),changes:t.flag("changes"),height:t.integer("height"),count:t.integer("count"),offset:t.integer("offset"),entries:r.map(Wa),named:t.
string("key"),proof:t.base64("proof")};return S(ci(n.topic),"encoding","no topic can have this name"),S(!(n.changes&&n.writer),"encoding","the page is of two li\
sts"),n}var Qa=Bt({header:ge,root:lt,certificate:nt,links:qe},{links:[]}),En=Bt({head:Qa,nodes:Lt(nt),hashes:Lt(lt),before:nt},{nodes:[],hashes:[],before:et}),Ja={topic:String,
writer:String,changes:Mo,since:nn,limit:oe(se(0)),offset:oe(se(0)),from:oe(se(0)),last:oe(se(1))},mi=({from:e,since:t},{number:r,time:n})=>r<(e??0)||n<new Date(
t||0).getTime();function tf(e,t){let{policy:r}=t,n=`entry ${t.number}`;if(S(t.change||!r||t.number===1&&wn(r)===`owner ${t.writer}
`,"entry",`${n} cannot have set this policy`),t.pruned&&t.header===""&&t.value.length===0&&t.signature==="")return;let o=He(t.writer).bytes,s=fi(t.header),i=ui(
t.signature,o),c=G(t.header,t.value);S(s&&i&&t.value.length>0&&t.writer!==Xe,"entry",`${n} is malformed`),S(!t.pruned&&F(K(o,c),t.digest),"entry",`${n}: its hea\
der, value, writer and digest do not fit together`),S(s.cluster===e.cluster&&s.topic===e.topic,"entry",`${n} is signed for another cluster or topic`),S(t.change===
s.change&&(!t.change||r&&ai(r)&&F(t.value,G(wn(r)))),"entry",`${n} is not the change that is signed`),S(s.ifCount===null||s.ifCount+1===t.number,"entry",`${n} i\
s signed for another number`),S(li(o,c,i),"entry",`${n}: the signature does not match the message and the writer's key`)}var Bn=class{query;count=0;#t;#n;#e;constructor(t,r){
tt(arguments,2);let{from:n,since:o,last:s,offset:i}=In({...r,since:r?.since||void 0},Ja);if([n,o,s,i].filter(Boolean).length>1)throw new TypeError("from, since,\
 last and offset each say where to begin, and cannot be combined");this.#t=t===null?null:ot(t),this.query={...r,...r.writer&&{writer:He(r.writer).text}}}check(t){
let r=Qe(t),n=this.#t&&vt(En,r.proof,"encoding"),{cluster:o,topic:s,writer:i,changes:c,height:a,count:f,offset:l,entries:d}=r,u=l+d.length;this.#r(r);for(let b of d)
tf(r,b);let h=this.#t&&n&&this.#o(this.#t,r,n);return h&&(this.count=f),d.length>0&&([this.count,this.#n,this.#e]=[Math.max(this.count,u),d.at(-1),h?.root]),(d.
length>0||this.query.last)&&(this.query={topic:s,...i&&{writer:i},...c&&{changes:c},offset:u}),{cluster:o,topic:s,height:a,count:f,offset:l,end:u>=f,signed:h?.signed??
null,entries:d.map(({number:b,block:g,index:x,time:p,writer:y,digest:m,change:B,policy:_,pruned:I,value:T})=>({number:b,block:g,index:x,time:new Date(p),writer:y,
digest:z(m),change:B,policy:_,pruned:I,value:I?null:T}))}}#r({topic:t,writer:r,changes:n,count:o,offset:s,entries:i}){let c=this.query,a=!r&&!n;S(t===c.topic&&n===
!!c.changes&&r===(c.writer||null),"order","the page is of another topic or list"),S(o>=this.count,"order",`the list has shrunk from ${this.count} entries to ${o}`);
let f=s;c.last?f=o-Math.min(o,c.last):c.from&&a?f=Math.min(c.from-1,o):!c.from&&!c.since&&(f=Math.min(c.offset??0,o)),S(s===f&&i.length<=o-s&&(i.length>0||s===o),
"order",`the page has ${i.length} of ${o} entries after the first ${s}, and should begin after ${f}`),i.forEach((l,d)=>{let u=i[d-1]??this.#n;S((!a||l.number===
s+d+1)&&!mi(c,l)&&(!r||l.writer===r)&&(n?l.policy:!l.change),"order",`entry ${l.number} does not belong at place ${s+d+1} of the list`),S(!u||u.block<l.block||u.
block===l.block&&u.index<l.index,"order",`entry ${l.number} is not after entry ${u?.number} in the log`)})}#o(t,r,{head:n,nodes:o,hashes:s,before:i}){let{count:c,
offset:a}=r,{header:f}=n,l=K(f.encoded),d=this.query;S(f.height===BigInt(r.height)&&z(f.cluster)===r.cluster,"block","the head is of another block or cluster th\
an the page");let u=sr(n.root,nr(r),o);S(u.count===BigInt(c),"range",`the list has ${u.count} entries, not ${c}`),S(a>0==i.length>0,"range","the record before t\
he entries is missing, or there can be none");let h=r.entries.map(x=>rr(r.topic,x)),b=ir({count:c,root:u.root},Math.max(a-1,0),a>0?[i,...h]:h,s);S(!this.#e||F(this.#e,
b(0,a)),"range","the page continues other entries than those before it: has there been a forced restart?"),S(a===0||!(d.from||d.since)||mi(d,or(i)),"range","the\
 page leaves out the entry before it");let{key:g}=Qn(t,n.links,{named:r.named,message:G("abad/topics/v1",l,n.root),certificate:n.certificate},"head");return{root:b(
0,a+h.length),signed:{era:Number(f.era),time:new Date(Number(f.time)),hash:z(l),key:g.hex}}}};var ef=0xe677d21fdbff,nf={from:se(1),to:se(1),since:nn,until:nn},gi=e=>e?Math.max(1,Number(e)):0,Me=class e{constructor({from:t,to:r,since:n,until:o}){this.from=
t,this.to=r,this.since=n,this.until=o}static of(t={}){let{from:r=0,to:n=0,since:o,until:s}=In(t,nf),i=new e({from:r,to:n,since:gi(o),until:gi(s)});if(i.#t)throw new TypeError(
i.#t);return i}static statedBy(t){let r=new at(new at(t).any("range")??{}),n=new e({from:r.integer("from"),to:r.integer("to"),since:r.integer("since"),until:r.integer(
"until")});return S(!n.#t,"encoding",n.#t),n}get#t(){let{from:t,to:r,since:n,until:o}=this;return Math.max(n,o)>ef?"a bound of the range is too large":t&&n||r&&
o?"a range begins with either from or since, and ends with either to or until":r&&r<t||o&&o<=n?"the range ends before it begins":""}get none(){return!(this.from||
this.to||this.since||this.until)}get range(){let{from:t,to:r,since:n,until:o}=this;return{...t&&{from:t},...r&&{to:r},...n&&{since:new Date(n)},...o&&{until:new Date(
o)}}}below({number:t,time:r}){return t<this.from||Number(r)<this.since}beyond({number:t,time:r,change:n}){return this.until>0&&Number(r)>=this.until||this.to>0&&
t+(n?1:0)>this.to}closedBy(t,r){return this.beyond(t)||!r&&this.to>0&&t.number===this.to}needEnded({count:t,signed:r}){S(t>=this.to,"complete",`the range has no\
t ended: the topic has only ${t} entries`),S(!(Number(r?.time)<this.until),"complete","the range has not ended: the last block is older than until, so entries b\
efore that time may follow")}};function yi(e){let t=e.length<24?[128+e.length]:[152,e.length];return e.length===0?G():G(Uint8Array.of(2,...t),...e.flatMap(r=>[Uint8Array.of(88,32),r]))}function rf(e,t){
let r=Qe(e),{proof:n,count:o,offset:s}=r,{head:i,nodes:c,hashes:a,before:f}=vt(En,n,"encoding"),l=Math.max(s-1,0),d=[...s>0?[f]:[],...r.entries.map(p=>rr(r.topic,
p))],u=ir({count:o,root:sr(i.root,nr(r),c).root},l,d,a),h=er(0,o,l,s+t).map(([p,y])=>u(p,y)),b=n.length-(s>0?(f.length<256?3:4)+f.length:0),g=b-yi(a).length,x=n[0]-
Math.sign(a.length)+Math.sign(h.length);return he(G(Uint8Array.of(x),n.subarray(1,g),yi(h),n.subarray(b)))}async function of(e,t){let r=Me.of(e),{from:n,since:o}=r.
range,s=[],i=0;for(let c of[!1,!0])for await(let{page:a,document:f}of t({changes:c,...n&&{from:n},...o&&{since:o}},i)){c||r.needEnded(a);let l={...f},d=a.entries.
findIndex(u=>r.closedBy(u,c))+1;if(delete l.range,s.push(l),i=a.height,d!==0){if([l.entries,l.proof]=[l.entries.slice(0,d),rf(f,d)],r.beyond(a.entries[d-1])){let u=Object.
entries(l.entries[d-1]).filter(([h])=>!["header","value","signature"].includes(h));l.entries[d-1]={...Object.fromEntries(u),pruned:!0}}break}}return r.none||(s[0]=
{range:Object.fromEntries(Object.entries(r).filter(([,c])=>c>0)),...s[0]}),s}var ar=class{pages=[];items=[];before=null;constructor(t,r){this.checker=new Bn(t,r)}get last(){return this.pages[this.pages.length-1]}add(t,r){let n=this.checker.
check(t);this.items.length===0&&n.offset>0&&(this.before=vt(En,r,"encoding").before),this.pages.push(n),this.items.push(...n.entries)}spans(t){let r=this.items.
at(-1),n=r&&t.closedBy(r,!!this.checker.query.changes);return(!this.before||t.below(or(this.before)))&&(this.last.end||n)}};function xi(e,t,r){let n=t.last;S(t.
spans(e),"complete","entries are left out at the beginning or the end"),e.needEnded(n),r&&(S(r.spans(e),"complete","changes of the policy are left out"),S(r.last.
height>=n.height&&(n.height===0||r.last.signed?.era===n.signed?.era),"complete","the changes of the policy are of an earlier block or another era than the entri\
es"))}function sf(e,t,r){tt(arguments,3),ot(e);let n=Me.of(r),o=n,s=n,i,c;for(let y of Vs(t)){let m=Qe(y),B=Me.statedBy(y);i?!c&&m.changes&&(!s.none||i.last.end)&&
(c=new ar(e,{topic:i.last.topic,changes:!0,offset:s.none?0:m.offset})):([o,s]=[B,n.none?B:n],i=new ar(e,{topic:m.topic,offset:m.offset})),(c??i).add(y,m.proof)}
S(i,"complete","it has no pages");let a=s.none&&!c&&i.pages.length===1&&i.items.length===1;S(a||c||o.none&&!n.none,"complete","it is not of a single entry, and \
lacks the changes of the policy"),o.none||xi(o,i,c),a||xi(s,i,c);let{cluster:f,topic:l,height:d,signed:u,count:h}=i.last,b=y=>!s.below(y)&&!s.beyond(y),g=i.items.
filter(b),x=c?.items.filter(y=>b(y)&&y.block<=d)??[],p=c?.items.findLast(y=>s.below(y))?.policy??(c?.before?di(c.before):null);return{cluster:f,topic:l,height:d,
era:u?.era??0,signed:u,count:h,complete:s.none&&!a,range:s.none?null:s.range,entries:g,missing:g.filter(y=>y.pruned).length,changes:x,policy:x.at(-1)?.policy??p,
initialPolicy:p}}function te(e,t,r,n,o){return e=e+t+o|0,n=ft(n^e,16),r=r+n|0,t=ft(t^r,12),{a:e,b:t,c:r,d:n}}function ee(e,t,r,n,o){return e=e+t+o|0,n=ft(n^e,8),r=r+n|0,t=ft(t^r,
7),{a:e,b:t,c:r,d:n}}function wi(e,t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,x,p,y,m){let B=0;for(let _=0;_<n;_++)({a:o,b:a,c:u,d:x}=te(o,a,u,x,r[t+e[B++]])),{a:o,b:a,c:u,d:x}=ee(o,a,u,x,r[t+e[B++]]),
{a:s,b:f,c:h,d:p}=te(s,f,h,p,r[t+e[B++]]),{a:s,b:f,c:h,d:p}=ee(s,f,h,p,r[t+e[B++]]),{a:i,b:l,c:b,d:y}=te(i,l,b,y,r[t+e[B++]]),{a:i,b:l,c:b,d:y}=ee(i,l,b,y,r[t+e[B++]]),
{a:c,b:d,c:g,d:m}=te(c,d,g,m,r[t+e[B++]]),{a:c,b:d,c:g,d:m}=ee(c,d,g,m,r[t+e[B++]]),{a:o,b:f,c:b,d:m}=te(o,f,b,m,r[t+e[B++]]),{a:o,b:f,c:b,d:m}=ee(o,f,b,m,r[t+e[B++]]),
{a:s,b:l,c:g,d:x}=te(s,l,g,x,r[t+e[B++]]),{a:s,b:l,c:g,d:x}=ee(s,l,g,x,r[t+e[B++]]),{a:i,b:d,c:u,d:p}=te(i,d,u,p,r[t+e[B++]]),{a:i,b:d,c:u,d:p}=ee(i,d,u,p,r[t+e[B++]]),
{a:c,b:a,c:h,d:y}=te(c,a,h,y,r[t+e[B++]]),{a:c,b:a,c:h,d:y}=ee(c,a,h,y,r[t+e[B++]]);return{v0:o,v1:s,v2:i,v3:c,v4:a,v5:f,v6:l,v7:d,v8:u,v9:h,v10:b,v11:g,v12:x,v13:p,
v14:y,v15:m}}var Bi=1024,Ei=64,fr=32,Si=8,cf=1,af=2,ff=4,uf=8,_i=7,vn=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
lf=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],ur=new Uint8Array(16*_i);ur.forEach((e,t)=>ur[t]=t<16?t:ur[(t&-16)-16+lf[t&15]]);function vi(e,t,r,n){let o=vn.slice(),
s=new Uint32Array(16);for(let i=0;i<e.length;i+=Ei){let c=Math.min(Ei,e.length-i),a=(i===0?r:0)|(i+c===e.length?n:0);s.fill(0);for(let l=0;l<c;l++)s[l>>2]|=e[i+
l]<<8*(l&3);let f=wi(ur,0,s,_i,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],vn[0],vn[1],vn[2],vn[3],t,0,c,a);o.set([f.v0^f.v8,f.v1^f.v9,f.v2^f.v10,f.v3^f.v11,f.v4^f.
v12,f.v5^f.v13,f.v6^f.v14,f.v7^f.v15])}return new Uint8Array(fr).map((i,c)=>o[c>>2]>>>8*(c&3))}var Je=e=>e.length<Si?0:Number(St(e).getBigUint64(0,!0));function lr(e,t,r,n){
let o=new Uint8Array(n-r),s=Si;function i(c,a,f,l){if(a<=r||c>=n)return!0;let d=a-c<=Bi,u=e.subarray(s,s+=d?a-c:2*fr);if(s>e.length)return!1;if(d)return o.set(u.
subarray(Math.max(r-c,0),n-c),Math.max(c-r,0)),F(vi(u,c/Bi,cf,af|l),f);let h=c+2**(31-Math.clz32(a-c-1));return F(vi(u,0,ff,l),f)&&i(c,h,u.subarray(0,fr),0)&&i(
h,a,u.subarray(fr),0)}return i(0,Je(e),t,uf)&&s===e.length?o:null}var ne=16,wo=16,dr=4,xo=4,Ai=ne+1+dr,df=8<<20;function Bo({digest:e,countSlice:t},r){let n=Je(t);S(n>=wo+Ai+xo&&n<=df,r,"no batch has this size");let o=lr(t,e,n-
xo,n);S(o,r,"the count slice does not match the batch's digest");let s=St(o).getUint32(0);return S(wo+Ai*s+xo<=n,r,"the batch is too small for its count"),s}function Oi(e){
let{digest:t,record:r,endsSlice:n,recordSlice:o}=e,s=Bo(e,"record"),i=Je(e.countSlice);S(r<s,"record","the batch has no such record"),S(Je(n)===i&&Je(o)===i,"re\
cord","the slices name different sizes");let c=i-dr*(s-r),a=lr(n,t,c-(r===0?1:2)*dr,c);S(a,"record","the ends slice does not match the batch's digest");let f=r===
0?wo:St(a).getUint32(0),l=St(a).getUint32(a.length-dr);S(f===e.begin,"record","the record begins elsewhere"),S(f+ne<l&&l<=i,"record","the record's bounds are im\
possible");let d=lr(o,t,f,l);return S(d,"record","the record slice does not match the batch's digest"),d}var hf=4096,Eo=4,vo=Lt(ge,hf),Ti=Bt({headers:vo,certificate:nt,links:qe},{headers:[],links:[]});function Ii(e,t,r,{headers:n,certificate:o,links:s}){let i=r;for(let c of n)
S(F(c.previous,K(i.encoded)),"headers","a header does not follow the one before it"),i=c;return{...Qn(e,s,{named:t,message:Dn(i),certificate:o},"block"),signed:Number(
i.height)}}function ki(e,t,r,n,o){try{return Ii(e,t,r,n)}catch(s){if(!o||!(s instanceof pt))throw s;try{return Ii(e,"",r,o)}catch(i){throw i instanceof pt?s:i}}}var bf=Bt({digest:lt,countSlice:nt,skip:nt},{skip:et}),pf=Bt({batches:Lt(bf,Mn),clock:pe,horizon:pe},{clock:0n,horizon:0n}),So=(e,t)=>((e[t>>>3]??0)>>(t&7)&1)===
1;function Ui(e,t){let r=0;for(let n=0;n<t;n++)So(e,n)&&r++;return r}function mf(e){let t=Bo(e,"index"),{skip:r}=e;S(r.length===0||r.length===Math.ceil(t/8),"in\
dex","a batch's skip has the wrong size");let n=t-Ui(r,8*r.length);return S(n>=0,"index","a batch skips more records than it has"),n}var Ni=e=>e.reduce((t,r)=>t+
r,0);function Li(e,t){let{batches:r,clock:n,horizon:o}=vt(pf,t,"index"),s=r.map(Cn);n&&s.push(K("clock",de(n))),o&&s.push(K("horizon",de(o))),S(s.length===e.leaves&&
F(qn(s),e.header.root),"index","the batches are not those of the block");let i=r.map(mf),c=r[e.place];return S(BigInt(Ni(i))===e.header.values,"index","the batc\
hes do not add up to the block's values"),S(c&&F(c.digest,e.digest)&&F(c.skip,e.skip),"index","the value's batch is not at its place"),Ni(i.slice(0,e.place))+e.
record-Ui(e.skip,e.record)}function Ri(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function gf(e){if(typeof e!="boolean")throw new Error(`b\
oolean expected, not ${e}`)}function ht(e,...t){if(!Ri(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("Uint8Array expected of length "+t+", \
got length="+e.length)}function Sn(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function _o(e,t){ht(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function qi(e){return new Uint8Array(
e.buffer,e.byteOffset,e.byteLength)}function Ht(e){return new Uint32Array(e.buffer,e.byteOffset,Math.floor(e.byteLength/4))}function Mt(...e){for(let t=0;t<e.length;t++)
e[t].fill(0)}function tn(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}var yf=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function xf(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function en(e){if(typeof e=="string")e=xf(e);else if(Ri(e))e=De(e);else throw new Error("Uint8Array expected, got "+typeof e);return e}function Hi(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}var Mi=(e,t)=>{function r(n,...o){if(ht(n),!yf)throw new Error("Non little-endian hardware is not yet supported");if(e.nonceLength!==void 0){let l=o[0];if(!l)throw new Error(
"nonce / iv required");e.varSizeNonce?ht(l):ht(l,e.nonceLength)}let s=e.tagLength;s&&o[1]!==void 0&&ht(o[1]);let i=t(n,...o),c=(l,d)=>{if(d!==void 0){if(l!==2)throw new Error(
"cipher output not supported");ht(d)}},a=!1;return{encrypt(l,d){if(a)throw new Error("cannot encrypt() twice with same key + nonce");return a=!0,ht(l),c(i.encrypt.
length,d),i.encrypt(l,d)},decrypt(l,d){if(ht(l),s&&l.length<s)throw new Error("invalid ciphertext length: smaller than tagLength="+s);return c(i.decrypt.length,
d),i.decrypt(l,d)}}}return Object.assign(r,e),r};function Di(e,t,r=!0){if(t===void 0)return new Uint8Array(e);if(t.length!==e)throw new Error("invalid output le\
ngth, expected "+e+", got: "+t.length);if(r&&!_n(t))throw new Error("invalid output, must be aligned");return t}function hr(e,t,r,n){if(typeof e.setBigUint64=="\
function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),c=Number(r&s),a=n?4:0,f=n?0:4;e.setUint32(t+a,i,n),e.setUint32(t+f,
c,n)}function Ci(e,t,r){gf(r);let n=new Uint8Array(16),o=tn(n);return hr(o,0,BigInt(t),r),hr(o,8,BigInt(e),r),n}function _n(e){return e.byteOffset%4===0}function De(e){
return Uint8Array.from(e)}var re=16,Oo=new Uint8Array(16),Ft=Ht(Oo),wf=225,Bf=(e,t,r,n)=>{let o=n&1;return{s3:r<<31|n>>>1,s2:t<<31|r>>>1,s1:e<<31|t>>>1,s0:e>>>1^wf<<24&-(o&1)}},It=e=>(e>>>
0&255)<<24|(e>>>8&255)<<16|(e>>>16&255)<<8|e>>>24&255|0;function Ef(e){e.reverse();let t=e[15]&1,r=0;for(let n=0;n<e.length;n++){let o=e[n];e[n]=o>>>1|r,r=(o&1)<<
7}return e[0]^=-t&225,e}var vf=e=>e>64*1024?8:e>1024?4:2,br=class{constructor(t,r){this.blockLen=re,this.outputLen=re,this.s0=0,this.s1=0,this.s2=0,this.s3=0,this.
finished=!1,t=en(t),ht(t,16);let n=tn(t),o=n.getUint32(0,!1),s=n.getUint32(4,!1),i=n.getUint32(8,!1),c=n.getUint32(12,!1),a=[];for(let b=0;b<128;b++)a.push({s0:It(
o),s1:It(s),s2:It(i),s3:It(c)}),{s0:o,s1:s,s2:i,s3:c}=Bf(o,s,i,c);let f=vf(r||1024);if(![1,2,4,8].includes(f))throw new Error("ghash: invalid window size, expec\
ted 2, 4 or 8");this.W=f;let d=128/f,u=this.windowSize=2**f,h=[];for(let b=0;b<d;b++)for(let g=0;g<u;g++){let x=0,p=0,y=0,m=0;for(let B=0;B<f;B++){if(!(g>>>f-B-
1&1))continue;let{s0:I,s1:T,s2:U,s3:E}=a[f*b+B];x^=I,p^=T,y^=U,m^=E}h.push({s0:x,s1:p,s2:y,s3:m})}this.t=h}_updateBlock(t,r,n,o){t^=this.s0,r^=this.s1,n^=this.s2,
o^=this.s3;let{W:s,t:i,windowSize:c}=this,a=0,f=0,l=0,d=0,u=(1<<s)-1,h=0;for(let b of[t,r,n,o])for(let g=0;g<4;g++){let x=b>>>8*g&255;for(let p=8/s-1;p>=0;p--){
let y=x>>>s*p&u,{s0:m,s1:B,s2:_,s3:I}=i[h*c+y];a^=m,f^=B,l^=_,d^=I,h+=1}}this.s0=a,this.s1=f,this.s2=l,this.s3=d}update(t){Sn(this),t=en(t),ht(t);let r=Ht(t),n=Math.
floor(t.length/re),o=t.length%re;for(let s=0;s<n;s++)this._updateBlock(r[s*4+0],r[s*4+1],r[s*4+2],r[s*4+3]);return o&&(Oo.set(t.subarray(n*re)),this._updateBlock(
Ft[0],Ft[1],Ft[2],Ft[3]),Mt(Ft)),this}destroy(){let{t}=this;for(let r of t)r.s0=0,r.s1=0,r.s2=0,r.s3=0}digestInto(t){Sn(this),_o(t,this),this.finished=!0;let{s0:r,
s1:n,s2:o,s3:s}=this,i=Ht(t);return i[0]=r,i[1]=n,i[2]=o,i[3]=s,t}digest(){let t=new Uint8Array(re);return this.digestInto(t),this.destroy(),t}},Ao=class extends br{constructor(t,r){
t=en(t),ht(t);let n=Ef(De(t));super(n,r),Mt(n)}update(t){t=en(t),Sn(this);let r=Ht(t),n=t.length%re,o=Math.floor(t.length/re);for(let s=0;s<o;s++)this._updateBlock(
It(r[s*4+3]),It(r[s*4+2]),It(r[s*4+1]),It(r[s*4+0]));return n&&(Oo.set(t.subarray(o*re)),this._updateBlock(It(Ft[3]),It(Ft[2]),It(Ft[1]),It(Ft[0])),Mt(Ft)),this}digestInto(t){
Sn(this),_o(t,this),this.finished=!0;let{s0:r,s1:n,s2:o,s3:s}=this,i=Ht(t);return i[0]=r,i[1]=n,i[2]=o,i[3]=s,t.reverse()}};function Pi(e){let t=(n,o)=>e(o,n.length).
update(en(n)).digest(),r=e(new Uint8Array(16),0);return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=(n,o)=>e(n,o),t}var Io=Pi((e,t)=>new br(e,t)),Sf=Pi(
(e,t)=>new Ao(e,t));var ko=16,_f=4,pr=new Uint8Array(ko),Af=283;function No(e){return e<<1^Af&-(e>>7)}function Gi(e,t){let r=0;for(;t>0;t>>=1)r^=e&-(t&1),e=No(e);return r}var Of=(()=>{
let e=new Uint8Array(256);for(let r=0,n=1;r<256;r++,n^=No(n))e[r]=n;let t=new Uint8Array(256);t[0]=99;for(let r=0;r<255;r++){let n=e[255-r];n|=n<<8,t[e[r]]=(n^n>>
4^n>>5^n>>6^n>>7^99)&255}return Mt(e),t})();var If=e=>e<<24|e>>>8,To=e=>e<<8|e>>>24;function Tf(e,t){if(e.length!==256)throw new Error("Wrong sbox length");let r=new Uint32Array(256).map((f,l)=>t(e[l])),n=r.map(To),o=n.map(To),s=o.map(To),i=new Uint32Array(
256*256),c=new Uint32Array(256*256),a=new Uint16Array(256*256);for(let f=0;f<256;f++)for(let l=0;l<256;l++){let d=f*256+l;i[d]=r[f]^n[l],c[d]=o[f]^s[l],a[d]=e[f]<<
8|e[l]}return{sbox:e,sbox2:a,T0:r,T1:n,T2:o,T3:s,T01:i,T23:c}}var Fi=Tf(Of,e=>Gi(e,3)<<24|e<<16|e<<8|Gi(e,2));var kf=(()=>{let e=new Uint8Array(16);for(let t=0,r=1;t<16;t++,r=No(r))e[t]=r;return e})();function Nf(e){ht(e);let t=e.length;if(![16,24,32].includes(t))throw new Error(
"aes: invalid key size, should be 16, 24 or 32, got "+t);let{sbox2:r}=Fi,n=[];_n(e)||n.push(e=De(e));let o=Ht(e),s=o.length,i=a=>An(r,a,a,a,a),c=new Uint32Array(
t+28);c.set(o);for(let a=s;a<c.length;a++){let f=c[a-1];a%s===0?f=i(If(f))^kf[a/s-1]:s>6&&a%s===4&&(f=i(f)),c[a]=c[a-s]^f}return Mt(...n),c}function mr(e,t,r,n,o,s){return e[r<<8&65280|n>>>8&255]^t[o>>>8&65280|s>>>24&255]}function An(e,t,r,n,o){return e[t&255|r&65280]|e[n>>>16&255|o>>>16&65280]<<16}
function Zi(e,t,r,n,o){let{sbox2:s,T01:i,T23:c}=Fi,a=0;t^=e[a++],r^=e[a++],n^=e[a++],o^=e[a++];let f=e.length/4-2;for(let b=0;b<f;b++){let g=e[a++]^mr(i,c,t,r,n,
o),x=e[a++]^mr(i,c,r,n,o,t),p=e[a++]^mr(i,c,n,o,t,r),y=e[a++]^mr(i,c,o,t,r,n);t=g,r=x,n=p,o=y}let l=e[a++]^An(s,t,r,n,o),d=e[a++]^An(s,r,n,o,t),u=e[a++]^An(s,n,
o,t,r),h=e[a++]^An(s,o,t,r,n);return{s0:l,s1:d,s2:u,s3:h}}function gr(e,t,r,n,o){ht(r,ko),ht(n),o=Di(n.length,o);let s=r,i=Ht(s),c=tn(s),a=Ht(n),f=Ht(o),l=t?0:12,d=n.length,u=c.getUint32(l,t),{s0:h,s1:b,s2:g,s3:x}=Zi(e,
i[0],i[1],i[2],i[3]);for(let y=0;y+4<=a.length;y+=4)f[y+0]=a[y+0]^h,f[y+1]=a[y+1]^b,f[y+2]=a[y+2]^g,f[y+3]=a[y+3]^x,u=u+1>>>0,c.setUint32(l,u,t),{s0:h,s1:b,s2:g,
s3:x}=Zi(e,i[0],i[1],i[2],i[3]);let p=ko*Math.floor(a.length/_f);if(p<d){let y=new Uint32Array([h,b,g,x]),m=qi(y);for(let B=p,_=0;B<d;B++,_++)o[B]=n[B]^m[_];Mt(
y)}return o}function Uf(e,t,r,n,o){let s=o?o.length:0,i=e.create(r,n.length+s);o&&i.update(o);let c=Ci(8*n.length,8*s,t);i.update(n),i.update(c);let a=i.digest();return Mt(
c),a}var ji=Mi({blockSize:16,nonceLength:12,tagLength:16,varSizeNonce:!0},function(t,r,n){if(r.length<8)throw new Error("aes/gcm: invalid nonce length");let o=16;
function s(c,a,f){let l=Uf(Io,!1,c,f,n);for(let d=0;d<a.length;d++)l[d]^=a[d];return l}function i(){let c=Nf(t),a=pr.slice(),f=pr.slice();if(gr(c,!1,f,f,a),r.length===
12)f.set(r);else{let d=pr.slice(),u=tn(d);hr(u,8,BigInt(r.length*8),!1);let h=Io.create(a).update(r).update(d);h.digestInto(f),h.destroy()}let l=gr(c,!1,f,pr);return{
xk:c,authKey:a,counter:f,tagMask:l}}return{encrypt(c){let{xk:a,authKey:f,counter:l,tagMask:d}=i(),u=new Uint8Array(c.length+o),h=[a,f,l,d];_n(c)||h.push(c=De(c)),
gr(a,!1,l,c,u.subarray(0,c.length));let b=s(f,d,u.subarray(0,u.length-o));return h.push(b),u.set(b,c.length),Mt(...h),u},decrypt(c){let{xk:a,authKey:f,counter:l,
tagMask:d}=i(),u=[a,f,d,l];_n(c)||u.push(c=De(c));let h=c.subarray(0,-o),b=c.subarray(-o),g=s(f,d,h);if(u.push(g),!Hi(g,b))throw new Error("aes/gcm: invalid gha\
sh tag");let x=gr(a,!1,l,h);return Mt(...u),x}}});var yr="abad/sealed/v1",Uo="abad/envelope/v1",Lo=8,Lf=32,Ro=96,Rf=16,qf=64,Ki=64,Vi=128,Hf={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},jt=class extends Error{name="Shut";constructor(t){super(Hf[t]),this.reason=t}},xr=e=>K(e.bytes).subarray(
0,Lo),zi=e=>Math.max(Ki,2**(32-Math.clz32(e))),$i=e=>G("abad/opened/v1",e),Yi=(e,t,r,n)=>ji(K("abad/kem/v1",e.subarray(-Ro),so(qt.pairing(t,r))),new Uint8Array(
12),G(e,n));function Xi(e,t,r,n,o){let s=Xn(),i=G(o),c=new Uint8Array(zi(i.length));return c.set(i),c[i.length]=Vi,e=G(e,io(qt.G2.Point.BASE,s).toBytes(!0)),G(e,
Yi(e,io(Yn(r),s),t.point,n).encrypt(c))}function Wi(e,t,r){let n=e.length-r-Ro-Rf;if(!F(e.subarray(0,t.length),G(t))||n<Ki||n!==zi(n-1))throw new jt("malformed")}
function Qi(e,t,r,n){let o=G(e.subarray(0,t+Ro)),s=oo(o.subarray(t)),i=ro(r);if(!s||!i)throw new jt("garbled");let c;try{c=Yi(o,i,s,n).decrypt(e.subarray(o.length))}catch{
throw new jt("garbled")}let a=c.findLastIndex(f=>f!==0);if(c[a]!==Vi)throw new jt("garbled");return c.slice(0,a)}function Mf(e,t,r){let{Point:n}=Et,o=r.subarray(
0,32),s=n.Fn.create(mt(Te(G(o,e,t))));try{return F(n.BASE.multiplyUnsafe(mt(r.subarray(32))).subtract(n.fromBytes(G(e),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function qo(e){let t=yr.length+Lo,r=t+ne,n=r+Lf,o=e.subarray(0,-qf);Wi(o,yr,n);let s=o.subarray(r,n);if(!Mf(s,o,e.subarray(o.length)))throw new jt("fo\
rged");return{keyID:o.subarray(yr.length,t),id:o.subarray(t,r),message:$i(s),open:i=>Qi(o,n,i,et)}}function Df(e,t,r){tt(arguments,3);let n=ot(e),o=Ut(t);if(o?.
length!==ne)throw new TypeError("an id has 32 hexadecimal digits");let s=Et.utils.randomSecretKey(),i=Et.getPublicKey(s),c=Xi(G(yr,xr(n),o,i),n,$i(i),et,r);return G(
c,Et.sign(c,s))}var Cf=(e,t)=>qo(e).open(Ut(t)??et);function Pf(e,t,r,n){tt(arguments,4);let o=ot(e);return Xi(G(Uo,xr(o)),o,yn(t),r,n)}function Gf(e,t,r){tt(arguments,
3);let n=Uo.length+Lo;return Wi(e,Uo,n),Qi(e,n,Ut(t)??et,r)}var Zf=(e,t,r)=>ot(e).signed(yn(t),Ut(r)??et);function Ff(e,t){let{bytes:r,point:n}=ot(e),o=yn(t);return{
key:r.slice(),message:o,pairing:qt.pairing(Yn(o),n)}}var On=Rn(32),jf=Bt({header:ge,certificate:nt,digest:lt,place:On,leaves:On,path:Lt(lt),record:On,begin:On,countSlice:nt,endsSlice:nt,recordSlice:nt,skip:nt,links:qe,
headers:vo,format:On},{path:[],skip:et,links:[],headers:[],format:0});function Ji(e,t){let r=t.integer("block"),n=t.integer("index"),o=t.hex("id",ne),s=t.base64(
"value"),i=t.string("key"),c=t.base64("index_proof"),a=vt(jf,t.base64("proof"),"encoding"),{header:f}=a;S(a.format===(a.headers.length>0?Eo:0),"encoding",a.format>
Eo?qr:"the wrong format");let l=t.base64("endorsement"),d=l.length>0?vt(Ti,l,"encoding"):null;S(f.height===BigInt(r),"block","the proof is of another block"),S(
a.place<a.leaves&&a.leaves<=Mn,"batch","no block has such a place");let u=Hn(Cn(a),a.place,a.leaves,a.path);S(u&&F(u,f.root),"batch","the path does not lead to \
the block's root"),S(!So(a.skip,a.record),"taken","the block has skipped this record");let h=Oi(a);S(F(h.subarray(0,ne),o)&&F(h.subarray(ne),s),"value","the pro\
of is of another id or value");let b=c.length>0;S(n<f.values,"index","the block has fewer values"),S(!b||Li(a,c)===n,"index","the value has another index");let{
key:g,earlier:x,signed:p}=ki(e,i,f,a,d);return{proved:{block:r,index:n,indexProved:b,id:z(o),value:s,time:new Date(Number(f.time)),hash:z(K(f.encoded)),key:g.hex,
signed:p},keyOfEra:x.find(({era:m})=>m>=f.era)?.key??g}}function Kf(e,t){return tt(arguments,2),Ji(ot(e),new at(Qt(t))).proved}function Vf(e,t){tt(arguments,2);
let r=ot(e),n=new at(Qt(t)),o=n.hex("opening"),{proved:s,keyOfEra:i}=Ji(r,n);try{let c=qo(s.value);return S(z(c.id)===s.id,"opening","the value is sealed for an\
other id"),F(c.keyID,xr(i))?(S(i.signed(c.message,o),"opening","the opening is not the cluster's signature for this value"),{...s,text:c.open(o)}):{...s,text:null}}catch(c){
throw c instanceof jt?new pt("opening","the value does not open: "+c.message):c}}export{pt as ProofError,jt as Shut,Bn as TopicChecker,of as assembleTopic,qt as bls12_381,Zf as certifies,so as encodePairing,Za as fingerprint,Ff as lockOf,Gf as openEnvelope,
Cf as openValue,Xn as randomScalar,Ta as ristretto255,Pf as sealTo,Df as sealValue,aa as verifyAttestation,fa as verifyBeacon,ca as verifyDecision,ia as verifyEras,
Vf as verifyText,sf as verifyTopic,Kf as verifyValue};
