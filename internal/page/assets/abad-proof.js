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
var mt=class extends Error{name="ProofError";otherSigner=!1;constructor(t,r){super(`step ${t}: ${r}`),this.step=t,this.reason=r}};function D(e,t,r){if(!e)throw new mt(
t,r)}var de=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function qt(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function Gn(e){if(!Number.isSafeInteger(e)||e<0)throw new Error(
"positive integer expected, got "+e)}function X(e,...t){if(!qt(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("U\
int8Array expected of length "+t+", got length="+e.length)}function Pn(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function Jr(e,t){X(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function le(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function an(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function ot(e,t){return e<<32-t|
e>>>t}var to=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Vs=Array.from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function W(e){
if(X(e),to)return e.toHex();let t="";for(let r=0;r<e.length;r++)t+=Vs[e[r]];return t}var Gt={_0:48,_9:57,A:65,F:70,a:97,f:102};function Qr(e){if(e>=Gt._0&&e<=Gt.
_9)return e-Gt._0;if(e>=Gt.A&&e<=Gt.F)return e-(Gt.A-10);if(e>=Gt.a&&e<=Gt.f)return e-(Gt.a-10)}function he(e){if(typeof e!="string")throw new Error("hex string\
 expected, got "+typeof e);if(to)return Uint8Array.fromHex(e);let t=e.length,r=t/2;if(t%2)throw new Error("hex string expected, got unpadded hex of length "+t);
let n=new Uint8Array(r);for(let o=0,s=0;o<r;o++,s+=2){let i=Qr(e.charCodeAt(s)),c=Qr(e.charCodeAt(s+1));if(i===void 0||c===void 0){let a=e[s]+e[s+1];throw new Error(
'hex string expected, got non-hex character "'+a+'" at index '+s)}n[o]=i*16+c}return n}function Ht(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function Fn(e){return typeof e=="string"&&(e=Ht(e)),X(e),e}function F(...e){let t=0;for(let n=0;n<e.length;n++){let o=e[n];X(o),t+=o.length}let r=new Uint8Array(t);for(let n=0,o=0;n<e.length;n++){let s=e[n];r.set(s,o),o+=
s.length}return r}var cn=class{};function Vn(e){let t=n=>e().update(Fn(n)).digest(),r=e();return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=()=>e(),t}function Jt(e=32){if(de&&typeof de.getRandomValues=="function")return de.getRandomValues(new Uint8Array(e));if(de&&typeof de.randomBytes=="function")return Uint8Array.
from(de.randomBytes(e));throw new Error("crypto.getRandomValues must be defined")}function Ks(e,t,r,n){if(typeof e.setBigUint64=="function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),c=Number(r&s),a=n?
4:0,f=n?0:4;e.setUint32(t+a,i,n),e.setUint32(t+f,c,n)}function eo(e,t,r){return e&t^~e&r}function no(e,t,r){return e&t^e&r^t&r}var Me=class extends cn{constructor(t,r,n,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=t,this.outputLen=r,this.padOffset=n,this.isLE=o,this.buffer=new Uint8Array(t),
this.view=an(this.buffer)}update(t){Pn(this),t=Fn(t),X(t);let{view:r,buffer:n,blockLen:o}=this,s=t.length;for(let i=0;i<s;){let c=Math.min(o-this.pos,s-i);if(c===
o){let a=an(t);for(;o<=s-i;i+=o)this.process(a,i);continue}n.set(t.subarray(i,i+c),this.pos),this.pos+=c,i+=c,this.pos===o&&(this.process(r,0),this.pos=0)}return this.
length+=t.length,this.roundClean(),this}digestInto(t){Pn(this),Jr(t,this),this.finished=!0;let{buffer:r,view:n,blockLen:o,isLE:s}=this,{pos:i}=this;r[i++]=128,le(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(n,0),i=0);for(let d=i;d<o;d++)r[d]=0;Ks(n,o-8,BigInt(this.length*8),s),this.process(n,0);let c=an(t),
a=this.outputLen;if(a%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let f=a/4,l=this.get();if(f>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let d=0;d<f;d++)c.setUint32(4*d,l[d],s)}digest(){let{buffer:t,outputLen:r}=this;this.digestInto(t);let n=t.slice(0,r);return this.destroy(),
n}_cloneInto(t){t||(t=new this.constructor),t.set(...this.get());let{blockLen:r,buffer:n,length:o,finished:s,destroyed:i,pos:c}=this;return t.destroyed=i,t.finished=
s,t.length=o,t.pos=c,o%r&&t.buffer.set(n),t}clone(){return this._cloneInto()}},Pt=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var rt=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var fn=BigInt(4294967295),ro=BigInt(32);function js(e,t=!1){return t?{h:Number(e&fn),l:Number(e>>ro&fn)}:{h:Number(e>>ro&fn)|0,l:Number(e&fn)|0}}function oo(e,t=!1){
let r=e.length,n=new Uint32Array(r),o=new Uint32Array(r);for(let s=0;s<r;s++){let{h:i,l:c}=js(e[s],t);[n[s],o[s]]=[i,c]}return[n,o]}var Kn=(e,t,r)=>e>>>r,jn=(e,t,r)=>e<<32-r|t>>>r,be=(e,t,r)=>e>>>r|t<<32-r,pe=(e,t,r)=>e<<32-r|t>>>r,Ce=(e,t,r)=>e<<64-r|t>>>r-32,Ze=(e,t,r)=>e>>>r-32|t<<64-r;function Dt(e,t,r,n){let o=(t>>>0)+(n>>>0);return{h:e+r+(o/2**32|0)|0,l:o|0}}var so=(e,t,r)=>(e>>>0)+(t>>>0)+(r>>>0),io=(e,t,r,n)=>t+r+n+(e/2**32|0)|0,co=(e,t,r,n)=>(e>>>
0)+(t>>>0)+(r>>>0)+(n>>>0),ao=(e,t,r,n,o)=>t+r+n+o+(e/2**32|0)|0,fo=(e,t,r,n,o)=>(e>>>0)+(t>>>0)+(r>>>0)+(n>>>0)+(o>>>0),uo=(e,t,r,n,o,s)=>t+r+n+o+s+(e/2**32|0)|
0;var Ys=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),te=new Uint32Array(64),zn=class extends Me{constructor(t=32){super(64,t,8,!1),this.A=Pt[0]|0,this.B=Pt[1]|
0,this.C=Pt[2]|0,this.D=Pt[3]|0,this.E=Pt[4]|0,this.F=Pt[5]|0,this.G=Pt[6]|0,this.H=Pt[7]|0}get(){let{A:t,B:r,C:n,D:o,E:s,F:i,G:c,H:a}=this;return[t,r,n,o,s,i,c,
a]}set(t,r,n,o,s,i,c,a){this.A=t|0,this.B=r|0,this.C=n|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=c|0,this.H=a|0}process(t,r){for(let d=0;d<16;d++,r+=4)te[d]=t.getUint32(
r,!1);for(let d=16;d<64;d++){let u=te[d-15],h=te[d-2],b=ot(u,7)^ot(u,18)^u>>>3,g=ot(h,17)^ot(h,19)^h>>>10;te[d]=g+te[d-7]+b+te[d-16]|0}let{A:n,B:o,C:s,D:i,E:c,F:a,
G:f,H:l}=this;for(let d=0;d<64;d++){let u=ot(c,6)^ot(c,11)^ot(c,25),h=l+u+eo(c,a,f)+Ys[d]+te[d]|0,g=(ot(n,2)^ot(n,13)^ot(n,22))+no(n,o,s)|0;l=f,f=a,a=c,c=i+h|0,
i=s,s=o,o=n,n=h+g|0}n=n+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,c=c+this.E|0,a=a+this.F|0,f=f+this.G|0,l=l+this.H|0,this.set(n,o,s,i,c,a,f,l)}roundClean(){
le(te)}destroy(){this.set(0,0,0,0,0,0,0,0),le(this.buffer)}};var lo=oo(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(e=>BigInt(e))),Xs=lo[0],Ws=lo[1],ee=new Uint32Array(80),ne=new Uint32Array(
80),Yn=class extends Me{constructor(t=64){super(128,t,16,!1),this.Ah=rt[0]|0,this.Al=rt[1]|0,this.Bh=rt[2]|0,this.Bl=rt[3]|0,this.Ch=rt[4]|0,this.Cl=rt[5]|0,this.
Dh=rt[6]|0,this.Dl=rt[7]|0,this.Eh=rt[8]|0,this.El=rt[9]|0,this.Fh=rt[10]|0,this.Fl=rt[11]|0,this.Gh=rt[12]|0,this.Gl=rt[13]|0,this.Hh=rt[14]|0,this.Hl=rt[15]|0}get(){
let{Ah:t,Al:r,Bh:n,Bl:o,Ch:s,Cl:i,Dh:c,Dl:a,Eh:f,El:l,Fh:d,Fl:u,Gh:h,Gl:b,Hh:g,Hl:x}=this;return[t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,x]}set(t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,x){
this.Ah=t|0,this.Al=r|0,this.Bh=n|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=c|0,this.Dl=a|0,this.Eh=f|0,this.El=l|0,this.Fh=d|0,this.Fl=u|0,this.Gh=h|0,this.
Gl=b|0,this.Hh=g|0,this.Hl=x|0}process(t,r){for(let m=0;m<16;m++,r+=4)ee[m]=t.getUint32(r),ne[m]=t.getUint32(r+=4);for(let m=16;m<80;m++){let E=ee[m-15]|0,S=ne[m-
15]|0,A=be(E,S,1)^be(E,S,8)^Kn(E,S,7),T=pe(E,S,1)^pe(E,S,8)^jn(E,S,7),L=ee[m-2]|0,B=ne[m-2]|0,_=be(L,B,19)^Ce(L,B,61)^Kn(L,B,6),U=pe(L,B,19)^Ze(L,B,61)^jn(L,B,6),
I=co(T,U,ne[m-7],ne[m-16]),y=ao(I,A,_,ee[m-7],ee[m-16]);ee[m]=y|0,ne[m]=I|0}let{Ah:n,Al:o,Bh:s,Bl:i,Ch:c,Cl:a,Dh:f,Dl:l,Eh:d,El:u,Fh:h,Fl:b,Gh:g,Gl:x,Hh:p,Hl:w}=this;
for(let m=0;m<80;m++){let E=be(d,u,14)^be(d,u,18)^Ce(d,u,41),S=pe(d,u,14)^pe(d,u,18)^Ze(d,u,41),A=d&h^~d&g,T=u&b^~u&x,L=fo(w,S,T,Ws[m],ne[m]),B=uo(L,p,E,A,Xs[m],
ee[m]),_=L|0,U=be(n,o,28)^Ce(n,o,34)^Ce(n,o,39),I=pe(n,o,28)^Ze(n,o,34)^Ze(n,o,39),y=n&s^n&c^s&c,v=o&i^o&a^i&a;p=g|0,w=x|0,g=h|0,x=b|0,h=d|0,b=u|0,{h:d,l:u}=Dt(
f|0,l|0,B|0,_|0),f=c|0,l=a|0,c=s|0,a=i|0,s=n|0,i=o|0;let N=so(_,I,v);n=io(N,B,U,y),o=N|0}({h:n,l:o}=Dt(this.Ah|0,this.Al|0,n|0,o|0)),{h:s,l:i}=Dt(this.Bh|0,this.
Bl|0,s|0,i|0),{h:c,l:a}=Dt(this.Ch|0,this.Cl|0,c|0,a|0),{h:f,l}=Dt(this.Dh|0,this.Dl|0,f|0,l|0),{h:d,l:u}=Dt(this.Eh|0,this.El|0,d|0,u|0),{h,l:b}=Dt(this.Fh|0,this.
Fl|0,h|0,b|0),{h:g,l:x}=Dt(this.Gh|0,this.Gl|0,g|0,x|0),{h:p,l:w}=Dt(this.Hh|0,this.Hl|0,p|0,w|0),this.set(n,o,s,i,c,a,f,l,d,u,h,b,g,x,p,w)}roundClean(){le(ee,ne)}destroy(){
le(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var Ge=Vn(()=>new zn);var un=Vn(()=>new Yn);var Wn=BigInt(0),dn=BigInt(1);function me(e,t=""){if(typeof e!="boolean"){let r=t&&`"${t}"`;throw new Error(r+"expected boolean, got type="+typeof e)}return e}function re(e,t,r=""){let n=qt(
e),o=e?.length,s=t!==void 0;if(!n||s&&o!==t){let i=r&&`"${r}" `,c=s?` of length ${t}`:"",a=n?`length=${o}`:`type=${typeof e}`;throw new Error(i+"expected Uint8A\
rray"+c+", got "+a)}return e}function ho(e){if(typeof e!="string")throw new Error("hex string expected, got "+typeof e);return e===""?Wn:BigInt("0x"+e)}function st(e){return ho(W(e))}function yt(e){
return X(e),ho(W(Uint8Array.from(e).reverse()))}function $(e,t){return he(e.toString(16).padStart(t*2,"0"))}function $n(e,t){return $(e,t).reverse()}function Y(e,t,r){let n;if(typeof t=="string")try{n=he(t)}catch(s){throw new Error(e+" must be hex string or Uint8Array, cause: "+s)}else if(qt(t))n=Uint8Array.
from(t);else throw new Error(e+" must be hex string or Uint8Array");let o=n.length;if(typeof r=="number"&&o!==r)throw new Error(e+" of length "+r+" expected, go\
t "+o);return n}function K(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}function Qn(e){return Uint8Array.from(
e)}var Xn=e=>typeof e=="bigint"&&Wn<=e;function Jn(e,t,r){return Xn(e)&&Xn(t)&&Xn(r)&&t<=e&&e<r}function ln(e,t,r,n){if(!Jn(t,r,n))throw new Error("expected valid "+
e+": "+r+" <= n < "+n+", got "+t)}function Ft(e){let t;for(t=0;e>Wn;e>>=dn,t+=1);return t}function bo(e,t){return e>>BigInt(t)&dn}var Ot=e=>(dn<<BigInt(e))-dn;function po(e){return typeof e=="function"&&Number.isSafeInteger(e.outputLen)}function Vt(e,t,r={}){if(!e||typeof e!="object")throw new Error("expected valid op\
tions object");function n(o,s,i){let c=e[o];if(i&&c===void 0)return;let a=typeof c;if(a!==s||c===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${a}`)}Object.entries(t).forEach(([o,s])=>n(o,s,!1)),Object.entries(r).forEach(([o,s])=>n(o,s,!0))}var _e=()=>{throw new Error("not implemented")};function oe(e){
let t=new WeakMap;return(r,...n)=>{let o=t.get(r);if(o!==void 0)return o;let s=e(r,...n);return t.set(r,s),s}}var bt=new Uint8Array,Q=(...e)=>F(...e.map(t=>typeof t=="string"?Ht(t):t)),j=(...e)=>Ge(Q(...e)),ge=e=>new DataView(e.buffer,e.byteOffset,e.length);function Oe(e){
let t=new Uint8Array(8);return ge(t).setBigUint64(0,BigInt(e)),t}function At(e){try{return he(e)}catch{return null}}var mo=new Int8Array(128).fill(-1);[..."ABCD\
EFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"].forEach((e,t)=>mo[e.charCodeAt(0)]=t);function go(e){if(e.length%4!==0)return null;let t=e.length-
(e.endsWith("==")?2:e.endsWith("=")?1:0),r=new Uint8Array(Math.floor(t*3/4));for(let n=0,o=0,s=0,i=0;n<t;n++){let c=mo[e.charCodeAt(n)]??-1;if(c<0)return null;s=
s<<6|c,(i+=6)>=8&&(r[o++]=s>>(i-=8))}return r}var $s=16<<20,wo=65536,er=0,yo=1,Qs=2,Js=4,ti=5,ei=244,ni=245,Bo=246,xo=32,nr="a later format, which needs a newer checker",tr=class{at=0;constructor(t,r){this.
data=t,this.step=r}need(t,r){t||D(!1,this.step,`CBOR at byte ${this.at}: ${r}`)}accept(t){return this.data[this.at]!==t?!1:(this.at++,!0)}skip(t){this.need(t<=this.
data.length-this.at,"cut short"),this.at+=Number(t)}head(t){this.skip(1);let r=this.data[this.at-1],n=r&31;if(this.need(r>>5===t&&n<28,"wrong type"),n<24)return n;
let o=1<<n-24;this.skip(o);let s=0n;for(let i=this.at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer t\
han needed"),o===8?s:Number(s)}elements(t){let r=this.accept(Bo)?0:this.head(Js);return this.need(r<=t,"too many elements"),Number(r)}};function ye(e,t,r){let n=new tr(
t,r);n.need(t.length<=$s,"more than 16 MiB");let o=e(n);return n.need(n.at===t.length,"bytes are left over"),o}var se=e=>BigInt(e.head(er)),hn=e=>t=>{let r=t.head(
er);return t.need(r<2**e,"a number is too large"),Number(r)};function Eo(e){return e.accept(ni)?!0:(e.need(e.accept(ei),"wrong type"),!1)}function ft(e){if(e.accept(
Bo))return bt;let t=e.head(Qs),r=e.at;return e.skip(t),e.data.subarray(r,e.at)}function gt(e){let t=ft(e);return e.need(t.length===32,"a hash does not have 32 b\
ytes"),t}function vo(e){let t=gt(e);return e.need(t.some(Boolean),"a hash is zero and not left out"),t}var ie=(e,t=wo)=>r=>{let n=[];for(let o=r.elements(t);o>0;o--)
n.push(e(r));return n};function So(e){for(let t=e.elements(wo);t>0;t--)e.need(e.head(e.data[e.at]>>5===yo?yo:er)<2**63,"a number is too large")}var ri=e=>!e||typeof e==
"object"&&"length"in e&&e.length===0;function It(e,t={}){let r=Object.entries(e);return n=>{let o=n.at,s={},i=Number(n.head(ti));return r.forEach(([c,a],f)=>{i>
0&&n.accept(c==="format"?xo:f)?(i--,s[c]=a(n),c in t&&n.need(!ri(s[c]),`${c} is empty and not left out`)):(c in t||n.need(!1,`${c} is missing`),s[c]=t[c])}),n.need(
i===0,n.data[n.at]===xo?nr:"unknown key"),s.encoded=n.data.subarray(o,n.at),s}}var mn=4096,Ae=It({version:hn(16),cluster:gt,era:se,height:se,previous:gt,time:se,accepted:So,root:gt,values:se,roster:gt,next:vo,last:Eo},{next:bt,last:!1}),gn=e=>Q(
"abad/block/v1",j(e.encoded)),yn=({digest:e,skip:t})=>t.length===0?e:j(e,t),_o=e=>j(Uint8Array.of(0),e),rr=(e,t)=>j(Uint8Array.of(1),e,t),Oo=e=>2**(31-Math.clz32(
e-1));function bn(e){if(e.length===1)return _o(e[0]);let t=Oo(e.length);return rr(bn(e.slice(0,t)),bn(e.slice(t)))}function pn(e,t,r,n){if(r===1)return n.length===
0?_o(e):null;if(n.length===0)return null;let o=Oo(r),s=n[n.length-1],i=n.slice(0,-1),c=t<o?pn(e,t,o,i):pn(e,t-o,r-o,i);return c&&(t<o?rr(c,s):rr(s,c))}var ut=BigInt(0),tt=BigInt(1),xe=BigInt(2),Io=BigInt(3),To=BigInt(4),No=BigInt(5),oi=BigInt(7),Lo=BigInt(8),si=BigInt(9),Ro=BigInt(16);function z(e,t){let r=e%t;
return r>=ut?r:t+r}function Tt(e,t,r){let n=e;for(;t-- >ut;)n*=n,n%=r;return n}function Ao(e,t){if(e===ut)throw new Error("invert: expected non-zero number");if(t<=ut)throw new Error(
"invert: expected positive modulus, got "+t);let r=z(e,t),n=t,o=ut,s=tt,i=tt,c=ut;for(;r!==ut;){let f=n/r,l=n%r,d=o-i*f,u=s-c*f;n=r,r=l,o=i,s=c,i=d,c=u}if(n!==tt)
throw new Error("invert: does not exist");return z(o,t)}function or(e,t,r){if(!e.eql(e.sqr(t),r))throw new Error("Cannot find square root")}function Uo(e,t){let r=(e.
ORDER+tt)/To,n=e.pow(t,r);return or(e,n,t),n}function ii(e,t){let r=(e.ORDER-No)/Lo,n=e.mul(t,xe),o=e.pow(n,r),s=e.mul(t,o),i=e.mul(e.mul(s,xe),o),c=e.mul(s,e.sub(
i,e.ONE));return or(e,c,t),c}function ci(e){let t=dt(e),r=ko(e),n=r(t,t.neg(t.ONE)),o=r(t,n),s=r(t,t.neg(n)),i=(e+oi)/Ro;return(c,a)=>{let f=c.pow(a,i),l=c.mul(
f,n),d=c.mul(f,o),u=c.mul(f,s),h=c.eql(c.sqr(l),a),b=c.eql(c.sqr(d),a);f=c.cmov(f,l,h),l=c.cmov(u,d,b);let g=c.eql(c.sqr(l),a),x=c.cmov(f,l,g);return or(c,x,a),
x}}function ko(e){if(e<Io)throw new Error("sqrt is not defined for small field");let t=e-tt,r=0;for(;t%xe===ut;)t/=xe,r++;let n=xe,o=dt(e);for(;Fe(o,n)===1;)if(n++>
1e3)throw new Error("Cannot find square root: probably non-prime P");if(r===1)return Uo;let s=o.pow(n,t),i=(t+tt)/xe;return function(a,f){if(a.is0(f))return f;if(Fe(
a,f)!==1)throw new Error("Cannot find square root");let l=r,d=a.mul(a.ONE,s),u=a.pow(f,t),h=a.pow(f,i);for(;!a.eql(u,a.ONE);){if(a.is0(u))return a.ZERO;let b=1,
g=a.sqr(u);for(;!a.eql(g,a.ONE);)if(b++,g=a.sqr(g),b===l)throw new Error("Cannot find square root");let x=tt<<BigInt(l-b-1),p=a.pow(d,x);l=b,d=a.sqr(p),u=a.mul(
u,d),h=a.mul(h,p)}return h}}function ai(e){return e%To===Io?Uo:e%Lo===No?ii:e%Ro===si?ci(e):ko(e)}var Kt=(e,t)=>(z(e,t)&tt)===tt,fi=["create","isValid","is0","n\
eg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function xn(e){let t={ORDER:"bigint",MASK:"bigint",BYTES:"number",BITS:"\
number"},r=fi.reduce((n,o)=>(n[o]="function",n),t);return Vt(e,r),e}function Ve(e,t,r){if(r<ut)throw new Error("invalid exponent, negatives unsupported");if(r===
ut)return e.ONE;if(r===tt)return t;let n=e.ONE,o=t;for(;r>ut;)r&tt&&(n=e.mul(n,o)),o=e.sqr(o),r>>=tt;return n}function xt(e,t,r=!1){let n=new Array(t.length).fill(
r?e.ZERO:void 0),o=t.reduce((i,c,a)=>e.is0(c)?i:(n[a]=i,e.mul(i,c)),e.ONE),s=e.inv(o);return t.reduceRight((i,c,a)=>e.is0(c)?i:(n[a]=e.mul(i,n[a]),e.mul(i,c)),s),
n}function Fe(e,t){let r=(e.ORDER-tt)/xe,n=e.pow(t,r),o=e.eql(n,e.ONE),s=e.eql(n,e.ZERO),i=e.eql(n,e.neg(e.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function sr(e,t){t!==void 0&&Gn(t);let r=t!==void 0?t:e.toString(2).length,n=Math.ceil(r/8);return{nBitLength:r,nByteLength:n}}function dt(e,t,r=!1,n={}){if(e<=
ut)throw new Error("invalid field: expected ORDER > 0, got "+e);let o,s,i=!1,c;if(typeof t=="object"&&t!=null){if(n.sqrt||r)throw new Error("cannot specify opts\
 in two arguments");let u=t;u.BITS&&(o=u.BITS),u.sqrt&&(s=u.sqrt),typeof u.isLE=="boolean"&&(r=u.isLE),typeof u.modFromBytes=="boolean"&&(i=u.modFromBytes),c=u.
allowedLengths}else typeof t=="number"&&(o=t),n.sqrt&&(s=n.sqrt);let{nBitLength:a,nByteLength:f}=sr(e,o);if(f>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,d=Object.freeze({ORDER:e,isLE:r,BITS:a,BYTES:f,MASK:Ot(a),ZERO:ut,ONE:tt,allowedLengths:c,create:u=>z(u,e),isValid:u=>{if(typeof u!="\
bigint")throw new Error("invalid field element: expected bigint, got "+typeof u);return ut<=u&&u<e},is0:u=>u===ut,isValidNot0:u=>!d.is0(u)&&d.isValid(u),isOdd:u=>(u&
tt)===tt,neg:u=>z(-u,e),eql:(u,h)=>u===h,sqr:u=>z(u*u,e),add:(u,h)=>z(u+h,e),sub:(u,h)=>z(u-h,e),mul:(u,h)=>z(u*h,e),pow:(u,h)=>Ve(d,u,h),div:(u,h)=>z(u*Ao(h,e),
e),sqrN:u=>u*u,addN:(u,h)=>u+h,subN:(u,h)=>u-h,mulN:(u,h)=>u*h,inv:u=>Ao(u,e),sqrt:s||(u=>(l||(l=ai(e)),l(d,u))),toBytes:u=>r?$n(u,f):$(u,f),fromBytes:(u,h=!0)=>{
if(c){if(!c.includes(u.length)||u.length>f)throw new Error("Field.fromBytes: expected "+c+" bytes, got "+u.length);let g=new Uint8Array(f);g.set(u,r?0:g.length-
u.length),u=g}if(u.length!==f)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+u.length);let b=r?yt(u):st(u);if(i&&(b=z(b,e)),!h&&!d.isValid(b))throw new Error(
"invalid field element: outside of range 0..ORDER");return b},invertBatch:u=>xt(d,u),cmov:(u,h,b)=>b?h:u});return Object.freeze(d)}function qo(e){if(typeof e!="bigint")throw new Error("field order must be bigint");let t=e.toString(2).length;return Math.ceil(t/8)}function wn(e){let t=qo(e);return t+
Math.ceil(t/2)}function ir(e,t,r=!1){let n=e.length,o=qo(t),s=wn(t);if(n<16||n<s||n>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+n);let i=r?yt(
e):st(e),c=z(i,t-tt)+tt;return r?$n(c,o):$(c,o)}var Ie=BigInt(0),we=BigInt(1);function Ke(e,t){let r=t.negate();return e?r:t}function wt(e,t){let r=xt(e.Fp,t.map(n=>n.Z));return t.map((n,o)=>e.fromAffine(n.toAffine(
r[o])))}function Co(e,t){if(!Number.isSafeInteger(e)||e<=0||e>t)throw new Error("invalid window size, expected [1.."+t+"], got W="+e)}function cr(e,t){Co(e,t);let r=Math.
ceil(t/e)+1,n=2**(e-1),o=2**e,s=Ot(e),i=BigInt(e);return{windows:r,windowSize:n,mask:s,maxNumber:o,shiftBy:i}}function Ho(e,t,r){let{windowSize:n,mask:o,maxNumber:s,
shiftBy:i}=r,c=Number(e&o),a=e>>i;c>n&&(c-=s,a+=we);let f=t*n,l=f+Math.abs(c)-1,d=c===0,u=c<0,h=t%2!==0;return{nextN:a,offset:l,isZero:d,isNeg:u,isNegF:h,offsetF:f}}
function di(e,t){if(!Array.isArray(e))throw new Error("array expected");e.forEach((r,n)=>{if(!(r instanceof t))throw new Error("invalid point at index "+n)})}function li(e,t){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,n)=>{if(!t.isValid(r))throw new Error("invalid scalar at index "+n)})}var ar=new WeakMap,
Zo=new WeakMap;function fr(e){return Zo.get(e)||1}function Do(e){if(e!==Ie)throw new Error("invalid wNAF")}var Te=class{constructor(t,r){this.BASE=t.BASE,this.ZERO=
t.ZERO,this.Fn=t.Fn,this.bits=r}_unsafeLadder(t,r,n=this.ZERO){let o=t;for(;r>Ie;)r&we&&(n=n.add(o)),o=o.double(),r>>=we;return n}precomputeWindow(t,r){let{windows:n,
windowSize:o}=cr(r,this.bits),s=[],i=t,c=i;for(let a=0;a<n;a++){c=i,s.push(c);for(let f=1;f<o;f++)c=c.add(i),s.push(c);i=c.double()}return s}wNAF(t,r,n){if(!this.
Fn.isValid(n))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=cr(t,this.bits);for(let c=0;c<i.windows;c++){let{nextN:a,offset:f,isZero:l,isNeg:d,
isNegF:u,offsetF:h}=Ho(n,c,i);n=a,l?s=s.add(Ke(u,r[h])):o=o.add(Ke(d,r[f]))}return Do(n),{p:o,f:s}}wNAFUnsafe(t,r,n,o=this.ZERO){let s=cr(t,this.bits);for(let i=0;i<
s.windows&&n!==Ie;i++){let{nextN:c,offset:a,isZero:f,isNeg:l}=Ho(n,i,s);if(n=c,!f){let d=r[a];o=o.add(l?d.negate():d)}}return Do(n),o}getPrecomputes(t,r,n){let o=ar.
get(r);return o||(o=this.precomputeWindow(r,t),t!==1&&(typeof n=="function"&&(o=n(o)),ar.set(r,o))),o}cached(t,r,n){let o=fr(t);return this.wNAF(o,this.getPrecomputes(
o,t,n),r)}unsafe(t,r,n,o){let s=fr(t);return s===1?this._unsafeLadder(t,r,o):this.wNAFUnsafe(s,this.getPrecomputes(s,t,n),r,o)}createCache(t,r){Co(r,this.bits),
Zo.set(t,r),ar.delete(t)}hasCache(t){return fr(t)!==1}};function Go(e,t,r,n){let o=t,s=e.ZERO,i=e.ZERO;for(;r>Ie||n>Ie;)r&we&&(s=s.add(o)),n&we&&(i=i.add(o)),o=
o.double(),r>>=we,n>>=we;return{p1:s,p2:i}}function Ne(e,t,r,n){di(r,e),li(n,t);let o=r.length,s=n.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=e.ZERO,c=Ft(BigInt(o)),a=1;c>12?a=c-3:c>4?a=c-2:c>0&&(a=2);let f=Ot(a),l=new Array(Number(f)+1).fill(i),d=Math.floor((t.BITS-1)/
a)*a,u=i;for(let h=d;h>=0;h-=a){l.fill(i);for(let g=0;g<s;g++){let x=n[g],p=Number(x>>BigInt(h)&f);l[p]=l[p].add(r[g])}let b=i;for(let g=l.length-1,x=i;g>0;g--)
x=x.add(l[g]),b=b.add(x);if(u=u.add(b),h!==0)for(let g=0;g<a;g++)u=u.double()}return u}function Mo(e,t,r){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return xn(t),t}else return dt(e,{isLE:r})}function Bn(e,t,r={},n){
if(n===void 0&&(n=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);for(let a of["p","n","h"]){let f=t[a];if(!(typeof f==
"bigint"&&f>Ie))throw new Error(`CURVE.${a} must be positive bigint`)}let o=Mo(t.p,r.Fp,n),s=Mo(t.n,r.Fn,n),c=["Gx","Gy","a",e==="weierstrass"?"b":"d"];for(let a of c)
if(!o.isValid(t[a]))throw new Error(`CURVE.${a} must be valid field element of CURVE.Fp`);return t=Object.freeze(Object.assign({},t)),{CURVE:t,Fp:o,Fn:s}}var hi=st;function ce(e,t){if(je(e),je(t),e<0||e>=1<<8*t)throw new Error("invalid I2OSP input: "+e);let r=Array.from({length:t}).fill(0);for(let n=t-1;n>=0;n--)
r[n]=e&255,e>>>=8;return new Uint8Array(r)}function bi(e,t){let r=new Uint8Array(e.length);for(let n=0;n<e.length;n++)r[n]=e[n]^t[n];return r}function je(e){if(!Number.
isSafeInteger(e))throw new Error("number expected")}function Po(e){if(!qt(e)&&typeof e!="string")throw new Error("DST must be Uint8Array or string");return typeof e==
"string"?Ht(e):e}function pi(e,t,r,n){X(e),je(r),t=Po(t),t.length>255&&(t=n(F(Ht("H2C-OVERSIZE-DST-"),t)));let{outputLen:o,blockLen:s}=n,i=Math.ceil(r/o);if(r>65535||
i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let c=F(t,ce(t.length,1)),a=ce(0,s),f=ce(r,2),l=new Array(i),d=n(F(a,e,f,ce(0,1),c));l[0]=n(F(d,
ce(1,1),c));for(let h=1;h<=i;h++){let b=[bi(d,l[h-1]),ce(h+1,1),c];l[h]=n(F(...b))}return F(...l).slice(0,r)}function mi(e,t,r,n,o){if(X(e),je(r),t=Po(t),t.length>
255){let s=Math.ceil(2*n/8);t=o.create({dkLen:s}).update(Ht("H2C-OVERSIZE-DST-")).update(t).digest()}if(r>65535||t.length>255)throw new Error("expand_message_xo\
f: invalid lenInBytes");return o.create({dkLen:r}).update(e).update(ce(r,2)).update(t).update(ce(t.length,1)).digest()}function ur(e,t,r){Vt(r,{p:"bigint",m:"nu\
mber",k:"number",hash:"function"});let{p:n,k:o,m:s,hash:i,expand:c,DST:a}=r;if(!po(r.hash))throw new Error("expected valid hash");X(e),je(t);let f=n.toString(2).
length,l=Math.ceil((f+o)/8),d=t*s*l,u;if(c==="xmd")u=pi(e,a,d,i);else if(c==="xof")u=mi(e,a,d,o,i);else if(c==="_internal_pass")u=e;else throw new Error('expand\
 must be "xmd" or "xof"');let h=new Array(t);for(let b=0;b<t;b++){let g=new Array(s);for(let x=0;x<s;x++){let p=l*(x+b*s),w=u.subarray(p,p+l);g[x]=z(hi(w),n)}h[b]=
g}return h}function dr(e,t){let r=t.map(n=>Array.from(n).reverse());return(n,o)=>{let[s,i,c,a]=r.map(d=>d.reduce((u,h)=>e.add(e.mul(u,n),h))),[f,l]=xt(e,[i,a],!0);
return n=e.mul(s,f),o=e.mul(o,e.mul(c,l)),{x:n,y:o}}}var gi=Ht("HashToScalar-");function lr(e,t,r){if(typeof t!="function")throw new Error("mapToCurve() must be\
 defined");function n(s){return e.fromAffine(t(s))}function o(s){let i=s.clearCofactor();return i.equals(e.ZERO)?e.ZERO:(i.assertValidity(),i)}return{defaults:r,
hashToCurve(s,i){let c=Object.assign({},r,i),a=ur(s,2,c),f=n(a[0]),l=n(a[1]);return o(f.add(l))},encodeToCurve(s,i){let c=r.encodeDST?{DST:r.encodeDST}:{},a=Object.
assign({},r,c,i),f=ur(s,1,a),l=n(f[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(n(s))},hashToScalar(s,i){let c=e.Fn.ORDER,a=Object.assign({},r,{p:c,m:1,DST:gi},i);return ur(s,1,
a)[0][0]}}}var Fo=(e,t)=>(e+(e>=0?t:-t)/jt)/t;function yi(e,t,r){let[[n,o],[s,i]]=t,c=Fo(i*e,r),a=Fo(-o*e,r),f=e-c*n-a*s,l=-c*o-a*i,d=f<Be,u=l<Be;d&&(f=-f),u&&(l=-l);let h=Ot(
Math.ceil(Ft(r)/2))+lt;if(f<Be||f>=h||l<Be||l>=h)throw new Error("splitScalar (endomorphism): failed, k="+e);return{k1neg:d,k1:f,k2neg:u,k2:l}}var Be=BigInt(0),lt=BigInt(1),jt=BigInt(2),Le=BigInt(3),hr=BigInt(4);function ze(e,t){let{BYTES:r}=e,n;if(typeof t=="bigint")n=t;else{let o=Y("private key",t);try{
n=e.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${r}, got ${typeof t}`)}}if(!e.isValidNot0(n))throw new Error("invalid privat\
e key: out of range [1..N-1]");return n}function xi(e,t={}){let r=Bn("weierstrass",e,t),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i,n:c}=s;Vt(t,{},{allowInfinityPoint:"boolean",
clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:a}=t;if(a&&(!n.is0(s.
a)||typeof a.beta!="bigint"||!Array.isArray(a.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let f=Ei(n,o);function l(){
if(!n.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function d(I,y,v){let{x:N,y:H}=y.toAffine(),Z=n.toBytes(N);if(me(v,"is\
Compressed"),v){l();let O=!n.isOdd(H);return F(wi(O),Z)}else return F(Uint8Array.of(4),Z,n.toBytes(H))}function u(I){re(I,void 0,"Point");let{publicKey:y,publicKeyUncompressed:v}=f,
N=I.length,H=I[0],Z=I.subarray(1);if(N===y&&(H===2||H===3)){let O=n.fromBytes(Z);if(!n.isValid(O))throw new Error("bad point: is not on curve, wrong x");let R=g(
O),k;try{k=n.sqrt(R)}catch(nt){let J=nt instanceof Error?": "+nt.message:"";throw new Error("bad point: is not on curve, sqrt error"+J)}l();let M=n.isOdd(k);return(H&
1)===1!==M&&(k=n.neg(k)),{x:O,y:k}}else if(N===v&&H===4){let O=n.BYTES,R=n.fromBytes(Z.subarray(0,O)),k=n.fromBytes(Z.subarray(O,O*2));if(!x(R,k))throw new Error(
"bad point: is not on curve");return{x:R,y:k}}else throw new Error(`bad point: got length ${N}, expected compressed=${y} or uncompressed=${v}`)}let h=t.toBytes||
d,b=t.fromBytes||u;function g(I){let y=n.sqr(I),v=n.mul(y,I);return n.add(n.add(v,n.mul(I,s.a)),s.b)}function x(I,y){let v=n.sqr(y),N=g(I);return n.eql(v,N)}if(!x(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let p=n.mul(n.pow(s.a,Le),hr),w=n.mul(n.sqr(s.b),BigInt(27));if(n.is0(n.add(p,w)))throw new Error(
"bad curve params: a or b");function m(I,y,v=!1){if(!n.isValid(y)||v&&n.is0(y))throw new Error(`bad point coordinate ${I}`);return y}function E(I){if(!(I instanceof
B))throw new Error("ProjectivePoint expected")}function S(I){if(!a||!a.basises)throw new Error("no endo");return yi(I,a.basises,o.ORDER)}let A=oe((I,y)=>{let{X:v,
Y:N,Z:H}=I;if(n.eql(H,n.ONE))return{x:v,y:N};let Z=I.is0();y==null&&(y=Z?n.ONE:n.inv(H));let O=n.mul(v,y),R=n.mul(N,y),k=n.mul(H,y);if(Z)return{x:n.ZERO,y:n.ZERO};
if(!n.eql(k,n.ONE))throw new Error("invZ was invalid");return{x:O,y:R}}),T=oe(I=>{if(I.is0()){if(t.allowInfinityPoint&&!n.is0(I.Y))return;throw new Error("bad p\
oint: ZERO")}let{x:y,y:v}=I.toAffine();if(!n.isValid(y)||!n.isValid(v))throw new Error("bad point: x or y not field elements");if(!x(y,v))throw new Error("bad p\
oint: equation left != right");if(!I.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function L(I,y,v,N,H){return v=new B(n.
mul(v.X,I),v.Y,v.Z),y=Ke(N,y),v=Ke(H,v),y.add(v)}class B{constructor(y,v,N){this.X=m("x",y),this.Y=m("y",v,!0),this.Z=m("z",N),Object.freeze(this)}static CURVE(){
return s}static fromAffine(y){let{x:v,y:N}=y||{};if(!y||!n.isValid(v)||!n.isValid(N))throw new Error("invalid affine point");if(y instanceof B)throw new Error("\
projective point not allowed");return n.is0(v)&&n.is0(N)?B.ZERO:new B(v,N,n.ONE)}static fromBytes(y){let v=B.fromAffine(b(re(y,void 0,"point")));return v.assertValidity(),
v}static fromHex(y){return B.fromBytes(Y("pointHex",y))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(y=8,v=!0){return U.createCache(
this,y),v||this.multiply(Le),this}assertValidity(){T(this)}hasEvenY(){let{y}=this.toAffine();if(!n.isOdd)throw new Error("Field doesn't support isOdd");return!n.
isOdd(y)}equals(y){E(y);let{X:v,Y:N,Z:H}=this,{X:Z,Y:O,Z:R}=y,k=n.eql(n.mul(v,R),n.mul(Z,H)),M=n.eql(n.mul(N,R),n.mul(O,H));return k&&M}negate(){return new B(this.
X,n.neg(this.Y),this.Z)}double(){let{a:y,b:v}=s,N=n.mul(v,Le),{X:H,Y:Z,Z:O}=this,R=n.ZERO,k=n.ZERO,M=n.ZERO,C=n.mul(H,H),nt=n.mul(Z,Z),J=n.mul(O,O),V=n.mul(H,Z);
return V=n.add(V,V),M=n.mul(H,O),M=n.add(M,M),R=n.mul(y,M),k=n.mul(N,J),k=n.add(R,k),R=n.sub(nt,k),k=n.add(nt,k),k=n.mul(R,k),R=n.mul(V,R),M=n.mul(N,M),J=n.mul(
y,J),V=n.sub(C,J),V=n.mul(y,V),V=n.add(V,M),M=n.add(C,C),C=n.add(M,C),C=n.add(C,J),C=n.mul(C,V),k=n.add(k,C),J=n.mul(Z,O),J=n.add(J,J),C=n.mul(J,V),R=n.sub(R,C),
M=n.mul(J,nt),M=n.add(M,M),M=n.add(M,M),new B(R,k,M)}add(y){E(y);let{X:v,Y:N,Z:H}=this,{X:Z,Y:O,Z:R}=y,k=n.ZERO,M=n.ZERO,C=n.ZERO,nt=s.a,J=n.mul(s.b,Le),V=n.mul(
v,Z),St=n.mul(N,O),_t=n.mul(H,R),Se=n.add(v,N),at=n.add(Z,O);Se=n.mul(Se,at),at=n.add(V,St),Se=n.sub(Se,at),at=n.add(v,H);let kt=n.add(Z,R);return at=n.mul(at,kt),
kt=n.add(V,_t),at=n.sub(at,kt),kt=n.add(N,H),k=n.add(O,R),kt=n.mul(kt,k),k=n.add(St,_t),kt=n.sub(kt,k),C=n.mul(nt,at),k=n.mul(J,_t),C=n.add(k,C),k=n.sub(St,C),C=
n.add(St,C),M=n.mul(k,C),St=n.add(V,V),St=n.add(St,V),_t=n.mul(nt,_t),at=n.mul(J,at),St=n.add(St,_t),_t=n.sub(V,_t),_t=n.mul(nt,_t),at=n.add(at,_t),V=n.mul(St,at),
M=n.add(M,V),V=n.mul(kt,at),k=n.mul(Se,k),k=n.sub(k,V),V=n.mul(Se,St),C=n.mul(kt,C),C=n.add(C,V),new B(k,M,C)}subtract(y){return this.add(y.negate())}is0(){return this.
equals(B.ZERO)}multiply(y){let{endo:v}=t;if(!o.isValidNot0(y))throw new Error("invalid scalar: out of range");let N,H,Z=O=>U.cached(this,O,R=>wt(B,R));if(v){let{
k1neg:O,k1:R,k2neg:k,k2:M}=S(y),{p:C,f:nt}=Z(R),{p:J,f:V}=Z(M);H=nt.add(V),N=L(v.beta,C,J,O,k)}else{let{p:O,f:R}=Z(y);N=O,H=R}return wt(B,[N,H])[0]}multiplyUnsafe(y){
let{endo:v}=t,N=this;if(!o.isValid(y))throw new Error("invalid scalar: out of range");if(y===Be||N.is0())return B.ZERO;if(y===lt)return N;if(U.hasCache(this))return this.
multiply(y);if(v){let{k1neg:H,k1:Z,k2neg:O,k2:R}=S(y),{p1:k,p2:M}=Go(B,N,Z,R);return L(v.beta,k,M,H,O)}else return U.unsafe(N,y)}multiplyAndAddUnsafe(y,v,N){let H=this.
multiplyUnsafe(v).add(y.multiplyUnsafe(N));return H.is0()?void 0:H}toAffine(y){return A(this,y)}isTorsionFree(){let{isTorsionFree:y}=t;return i===lt?!0:y?y(B,this):
U.unsafe(this,c).is0()}clearCofactor(){let{clearCofactor:y}=t;return i===lt?this:y?y(B,this):this.multiplyUnsafe(i)}isSmallOrder(){return this.multiplyUnsafe(i).
is0()}toBytes(y=!0){return me(y,"isCompressed"),this.assertValidity(),h(B,this,y)}toHex(y=!0){return W(this.toBytes(y))}toString(){return`<Point ${this.is0()?"Z\
ERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.Z}toRawBytes(y=!0){return this.toBytes(y)}_setWindowSize(y){this.precompute(
y)}static normalizeZ(y){return wt(B,y)}static msm(y,v){return Ne(B,o,y,v)}static fromPrivateKey(y){return B.BASE.multiply(ze(o,y))}}B.BASE=new B(s.Gx,s.Gy,n.ONE),
B.ZERO=new B(n.ZERO,n.ONE,n.ZERO),B.Fp=n,B.Fn=o;let _=o.BITS,U=new Te(B,t.endo?Math.ceil(_/2):_);return B.BASE.precompute(8),B}function wi(e){return Uint8Array.
of(e?2:3)}function Bi(e,t){let r=e.ORDER,n=Be;for(let b=r-lt;b%jt===Be;b/=jt)n+=lt;let o=n,s=jt<<o-lt-lt,i=s*jt,c=(r-lt)/i,a=(c-lt)/jt,f=i-lt,l=s,d=e.pow(t,c),u=e.
pow(t,(c+lt)/jt),h=(b,g)=>{let x=d,p=e.pow(g,f),w=e.sqr(p);w=e.mul(w,g);let m=e.mul(b,w);m=e.pow(m,a),m=e.mul(m,p),p=e.mul(m,g),w=e.mul(m,b);let E=e.mul(w,p);m=
e.pow(E,l);let S=e.eql(m,e.ONE);p=e.mul(w,u),m=e.mul(E,x),w=e.cmov(p,w,S),E=e.cmov(m,E,S);for(let A=o;A>lt;A--){let T=A-jt;T=jt<<T-lt;let L=e.pow(E,T),B=e.eql(L,
e.ONE);p=e.mul(w,x),x=e.mul(x,x),L=e.mul(E,x),w=e.cmov(p,w,B),E=e.cmov(L,E,B)}return{isValid:S,value:w}};if(e.ORDER%hr===Le){let b=(e.ORDER-Le)/hr,g=e.sqrt(e.neg(
t));h=(x,p)=>{let w=e.sqr(p),m=e.mul(x,p);w=e.mul(w,m);let E=e.pow(w,b);E=e.mul(E,m);let S=e.mul(E,g),A=e.mul(e.sqr(E),p),T=e.eql(A,x),L=e.cmov(S,E,T);return{isValid:T,
value:L}}}return h}function br(e,t){xn(e);let{A:r,B:n,Z:o}=t;if(!e.isValid(r)||!e.isValid(n)||!e.isValid(o))throw new Error("mapToCurveSimpleSWU: invalid opts");
let s=Bi(e,o);if(!e.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let c,a,f,l,d,u,h,b;c=e.sqr(i),c=e.mul(c,o),a=e.sqr(c),a=e.add(a,c),f=e.add(
a,e.ONE),f=e.mul(f,n),l=e.cmov(o,e.neg(a),!e.eql(a,e.ZERO)),l=e.mul(l,r),a=e.sqr(f),u=e.sqr(l),d=e.mul(u,r),a=e.add(a,d),a=e.mul(a,f),u=e.mul(u,l),d=e.mul(u,n),
a=e.add(a,d),h=e.mul(c,f);let{isValid:g,value:x}=s(a,u);b=e.mul(c,i),b=e.mul(b,x),h=e.cmov(h,f,g),b=e.cmov(b,x,g);let p=e.isOdd(i)===e.isOdd(b);b=e.cmov(e.neg(b),
b,p);let w=xt(e,[l],!0)[0];return h=e.mul(h,w),{x:h,y:b}}}function Ei(e,t){return{secretKey:t.BYTES,publicKey:1+e.BYTES,publicKeyUncompressed:1+2*e.BYTES,publicKeyHasPrefix:!0,
signature:2*t.BYTES}}function pr(e){let{CURVE:t,curveOpts:r}=vi(e),n=xi(t,r);return _i(e,n)}function vi(e){let t={a:e.a,b:e.b,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=e.allowedPrivateKeyLengths?
Array.from(new Set(e.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=dt(t.n,{BITS:e.nBitLength,allowedLengths:n,modFromBytes:e.wrapPrivateKey}),s={Fp:r,
Fn:o,allowInfinityPoint:e.allowInfinityPoint,endo:e.endo,isTorsionFree:e.isTorsionFree,clearCofactor:e.clearCofactor,fromBytes:e.fromBytes,toBytes:e.toBytes};return{
CURVE:t,curveOpts:s}}function Si(e,t,r){function n(o){let s=e.sqr(o),i=e.mul(s,o);return e.add(e.add(i,e.mul(o,t)),r)}return n}function _i(e,t){let{Fp:r,Fn:n}=t;function o(i){return Jn(
i,lt,n.ORDER)}let s=Si(r,e.a,e.b);return Object.assign({},{CURVE:e,Point:t,ProjectivePoint:t,normPrivateKeyToScalar:i=>ze(n,i),weierstrassEquation:s,isWithinCurveOrder:o})}var Oi=BigInt(0),En=BigInt(1),Vo=BigInt(2),Re=BigInt(3);function Ai(e){let t=[];for(;e>En;e>>=En)(e&En)===Oi?t.unshift(0):(e&Re)===Re?(t.unshift(-1),e+=En):t.unshift(
1);return t}function mr(e){if(!Array.isArray(e)||e.length===0)throw new Error("expected non-empty array")}function Ii(e,t,r,n){let{Fp2:o,Fp12:s}=e,{twistType:i,
ateLoopSize:c,xNegative:a,postPrecompute:f}=n,l;if(i==="multiplicative")l=(m,E,S,A,T,L)=>s.mul014(A,m,o.mul(E,T),o.mul(S,L));else if(i==="divisive")l=(m,E,S,A,T,L)=>s.
mul034(A,o.mul(S,L),o.mul(E,T),m);else throw new Error("bls: unknown twist type");let d=o.div(o.ONE,o.mul(o.ONE,Vo));function u(m,E,S,A){let T=o.sqr(S),L=o.sqr(
A),B=o.mulByB(o.mul(L,Re)),_=o.mul(B,Re),U=o.sub(o.sub(o.sqr(o.add(S,A)),L),T),I=o.sub(B,T),y=o.mul(o.sqr(E),Re),v=o.neg(U);return m.push([I,y,v]),E=o.mul(o.mul(
o.mul(o.sub(T,_),E),S),d),S=o.sub(o.sqr(o.mul(o.add(T,_),d)),o.mul(o.sqr(B),Re)),A=o.mul(T,U),{Rx:E,Ry:S,Rz:A}}function h(m,E,S,A,T,L){let B=o.sub(S,o.mul(L,A)),
_=o.sub(E,o.mul(T,A)),U=o.sub(o.mul(B,T),o.mul(_,L)),I=o.neg(B),y=_;m.push([U,I,y]);let v=o.sqr(_),N=o.mul(v,_),H=o.mul(v,E),Z=o.add(o.sub(N,o.mul(H,Vo)),o.mul(
o.sqr(B),A));return E=o.mul(_,Z),S=o.sub(o.mul(o.sub(H,Z),B),o.mul(N,S)),A=o.mul(A,N),{Rx:E,Ry:S,Rz:A}}let b=Ai(c),g=oe(m=>{let E=m,{x:S,y:A}=E.toAffine(),T=S,L=A,
B=o.neg(A),_=T,U=L,I=o.ONE,y=[];for(let v of b){let N=[];({Rx:_,Ry:U,Rz:I}=u(N,_,U,I)),v&&({Rx:_,Ry:U,Rz:I}=h(N,_,U,I,T,v===-1?B:L)),y.push(N)}if(f){let v=y[y.length-
1];f(_,U,I,T,L,h.bind(null,v))}return y});function x(m,E=!1){let S=s.ONE;if(m.length){let A=m[0][0].length;for(let T=0;T<A;T++){S=s.sqr(S);for(let[L,B,_]of m)for(let[
U,I,y]of L[T])S=l(U,I,y,S,B,_)}}return a&&(S=s.conjugate(S)),E?s.finalExponentiate(S):S}function p(m,E=!0){let S=[];wt(t,m.map(({g1:A})=>A)),wt(r,m.map(({g2:A})=>A));
for(let{g1:A,g2:T}of m){if(A.is0()||T.is0())throw new Error("pairing is not available for ZERO point");A.assertValidity(),T.assertValidity();let L=A.toAffine();
S.push([g(T),L.x,L.y])}return x(S,E)}function w(m,E,S=!0){return p([{g1:m,g2:E}],S)}return{Fp12:s,millerLoopBatch:x,pairing:w,pairingBatch:p,calcPairingPrecomputes:g}}
function Ko(e,t,r,n,o){let{Fp12:s,pairingBatch:i}=e;function c(d){return d instanceof t.Point?d:t.Point.fromHex(d)}function a(d){return d instanceof r.Point?d:r.
Point.fromHex(d)}function f(d){if(!(d instanceof r.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return d}let l=o?(d,u)=>({g1:u,
g2:d}):(d,u)=>({g1:d,g2:u});return{getPublicKey(d){let u=ze(t.Point.Fn,d);return t.Point.BASE.multiply(u)},sign(d,u,h){if(h!=null)throw new Error("sign() expect\
s 2 arguments");let b=ze(t.Point.Fn,u);return f(d).assertValidity(),d.multiply(b)},verify(d,u,h,b){if(b!=null)throw new Error("verify() expects 3 arguments");d=
a(d),h=c(h);let g=h.negate(),x=t.Point.BASE,p=f(u),w=d,m=i([l(g,p),l(x,w)]);return s.eql(m,s.ONE)},verifyBatch(d,u,h){if(mr(u),h.length!==u.length)throw new Error(
"amount of public keys and messages should be equal");let b=a(d),g=u,x=h.map(c),p=new Map;for(let E=0;E<x.length;E++){let S=x[E],A=g[E],T=p.get(A);T===void 0&&(T=
[],p.set(A,T)),T.push(S)}let w=[],m=t.Point.BASE;try{for(let[E,S]of p){let A=S.reduce((T,L)=>T.add(L));w.push(l(A,E))}return w.push(l(m.negate(),b)),s.eql(i(w),
s.ONE)}catch{return!1}},aggregatePublicKeys(d){mr(d),d=d.map(h=>c(h));let u=d.reduce((h,b)=>h.add(b),t.Point.ZERO);return u.assertValidity(),u},aggregateSignatures(d){
mr(d),d=d.map(h=>a(h));let u=d.reduce((h,b)=>h.add(b),r.Point.ZERO);return u.assertValidity(),u},hash(d,u){X(d);let h=u?{DST:u}:void 0;return r.hashToCurve(d,h)},
Signature:n}}function jo(e){let{Fp:t,Fr:r,Fp2:n,Fp6:o,Fp12:s}=e.fields,i=pr(e.G1),c=Object.assign(i,lr(i.Point,e.G1.mapToCurve,{...e.htfDefaults,...e.G1.htfDefaults})),
a=pr(e.G2),f=Object.assign(a,lr(a.Point,e.G2.mapToCurve,{...e.htfDefaults,...e.G2.htfDefaults})),l=Ii(e.fields,c.Point,f.Point,{...e.params,postPrecompute:e.postPrecompute}),
{millerLoopBatch:d,pairing:u,pairingBatch:h,calcPairingPrecomputes:b}=l,g=Ko(l,c,f,e.G2.Signature,!1),x=Ko(l,f,c,e.G1.ShortSignature,!0),p=e.randomBytes||Jt,w=()=>{
let O=wn(r.ORDER);return ir(p(O),r.ORDER)},m={randomSecretKey:w,randomPrivateKey:w,calcPairingPrecomputes:b},{ShortSignature:E}=e.G1,{Signature:S}=e.G2;function A(O,R){
return O instanceof c.Point?O:x.hash(Y("point",O),R?.DST)}function T(O,R){return O instanceof f.Point?O:g.hash(Y("point",O),R?.DST)}function L(O){return g.getPublicKey(
O).toBytes(!0)}function B(O){return x.getPublicKey(O).toBytes(!0)}function _(O,R,k){let M=T(O,k),C=g.sign(M,R);return O instanceof f.Point?C:S.toBytes(C)}function U(O,R,k){
let M=A(O,k),C=x.sign(M,R);return O instanceof c.Point?C:E.toBytes(C)}function I(O,R,k,M){let C=T(R,M);return g.verify(O,C,k)}function y(O,R,k,M){let C=A(R,M);return x.
verify(O,C,k)}function v(O){let R=g.aggregatePublicKeys(O);return O[0]instanceof c.Point?R:R.toBytes(!0)}function N(O){let R=g.aggregateSignatures(O);return O[0]instanceof
f.Point?R:S.toBytes(R)}function H(O){let R=x.aggregateSignatures(O);return O[0]instanceof c.Point?R:E.toBytes(R)}function Z(O,R,k,M){let C=R.map(nt=>T(nt,M));return g.
verifyBatch(O,C,k)}return c.Point.BASE.precompute(4),{longSignatures:g,shortSignatures:x,millerLoopBatch:d,pairing:u,pairingBatch:h,verifyBatch:Z,fields:{Fr:r,Fp:t,
Fp2:n,Fp6:o,Fp12:s},params:{ateLoopSize:e.params.ateLoopSize,twistType:e.params.twistType,r:e.params.r,G1b:e.G1.b,G2b:e.G2.b},utils:m,getPublicKey:L,getPublicKeyForShortSignatures:B,
sign:_,signShortSignature:U,verify:I,verifyShortSignature:y,aggregatePublicKeys:v,aggregateSignatures:N,aggregateShortSignatures:H,G1:c,G2:f,Signature:S,ShortSignature:E}}var zo=BigInt(0),zt=BigInt(1),ht=BigInt(2),Yo=BigInt(3);function wr(e,t,r,n,o=1,s){let i=BigInt(s===void 0?n:s),c=r**BigInt(n),a=[];for(let f=0;f<o;f++){let l=BigInt(
f+1),d=[];for(let u=0,h=zt;u<n;u++){let b=(l*h-l)/i%c;d.push(e.pow(t,b)),h*=r}a.push(d)}return a}function Wo(e,t,r){let n=t.pow(r,(e.ORDER-zt)/Yo),o=t.pow(r,(e.
ORDER-zt)/ht);function s(u,h){let b=t.mul(t.frobeniusMap(u,1),n),g=t.mul(t.frobeniusMap(h,1),o);return[b,g]}let i=t.pow(r,(e.ORDER**ht-zt)/Yo),c=t.pow(r,(e.ORDER**
ht-zt)/ht);if(!t.eql(c,t.neg(t.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function a(u,h){return[t.mul(u,i),t.neg(h)]}let f=u=>(h,b)=>{let g=b.toAffine(),
x=u(g.x,g.y);return h.fromAffine({x:x[0],y:x[1]})},l=f(s),d=f(a);return{psi:s,psi2:a,G2psi:l,G2psi2:d,PSI_X:n,PSI_Y:o,PSI2_X:i,PSI2_Y:c}}var Xo=(e,t)=>{if(t.length!==
2)throw new Error("invalid tuple");let r=t.map(n=>e.create(n));return{c0:r[0],c1:r[1]}},gr=class{constructor(t,r={}){this.MASK=zt;let n=t.ORDER,o=n*n;this.Fp=t,
this.ORDER=o,this.BITS=Ft(o),this.BYTES=Math.ceil(Ft(o)/8),this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,c1:t.ZERO},this.Fp_NONRESIDUE=t.create(
r.NONRESIDUE||BigInt(-1)),this.Fp_div2=t.div(t.ONE,ht),this.NONRESIDUE=Xo(t,r.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=wr(t,this.Fp_NONRESIDUE,t.ORDER,2)[0],
this.mulByB=r.Fp2mulByB,Object.seal(this)}fromBigTuple(t){return Xo(this.Fp,t)}create(t){return t}isValid({c0:t,c1:r}){function n(o,s){return typeof o=="bigint"&&
zo<=o&&o<s}return n(t,this.ORDER)&&n(r,this.ORDER)}is0({c0:t,c1:r}){return this.Fp.is0(t)&&this.Fp.is0(r)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}eql({
c0:t,c1:r},{c0:n,c1:o}){return this.Fp.eql(t,n)&&this.Fp.eql(r,o)}neg({c0:t,c1:r}){return{c0:this.Fp.neg(t),c1:this.Fp.neg(r)}}pow(t,r){return Ve(this,t,r)}invertBatch(t){
return xt(this,t)}add(t,r){let{c0:n,c1:o}=t,{c0:s,c1:i}=r;return{c0:this.Fp.add(n,s),c1:this.Fp.add(o,i)}}sub({c0:t,c1:r},{c0:n,c1:o}){return{c0:this.Fp.sub(t,n),
c1:this.Fp.sub(r,o)}}mul({c0:t,c1:r},n){let{Fp:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,c=o.mul(t,s),a=o.mul(r,i),f=o.
sub(c,a),l=o.sub(o.mul(o.add(t,r),o.add(s,i)),o.add(c,a));return{c0:f,c1:l}}sqr({c0:t,c1:r}){let{Fp:n}=this,o=n.add(t,r),s=n.sub(t,r),i=n.add(t,t);return{c0:n.mul(
o,s),c1:n.mul(i,r)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}div(t,r){let{Fp:n}=this;
return this.mul(t,typeof r=="bigint"?n.inv(n.create(r)):this.inv(r))}inv({c0:t,c1:r}){let{Fp:n}=this,o=n.inv(n.create(t*t+r*r));return{c0:n.mul(o,n.create(t)),c1:n.
mul(o,n.create(-r))}}sqrt(t){let{Fp:r}=this,n=this,{c0:o,c1:s}=t;if(r.is0(s))return Fe(r,o)===1?n.create({c0:r.sqrt(o),c1:r.ZERO}):n.create({c0:r.ZERO,c1:r.sqrt(
r.div(o,this.Fp_NONRESIDUE))});let i=r.sqrt(r.sub(r.sqr(o),r.mul(r.sqr(s),this.Fp_NONRESIDUE))),c=r.mul(r.add(i,o),this.Fp_div2);Fe(r,c)===-1&&(c=r.sub(c,i));let f=r.
sqrt(c),l=n.create({c0:f,c1:r.div(r.mul(s,this.Fp_div2),f)});if(!n.eql(n.sqr(l),t))throw new Error("Cannot find square root");let d=l,u=n.neg(d),{re:h,im:b}=n.reim(
d),{re:g,im:x}=n.reim(u);return b>x||b===x&&h>g?d:u}isOdd(t){let{re:r,im:n}=this.reim(t),o=r%ht,s=r===zo,i=n%ht;return BigInt(o||s&&i)==zt}fromBytes(t){let{Fp:r}=this;
if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(r.BYTES))}}toBytes({
c0:t,c1:r}){return F(this.Fp.toBytes(t),this.Fp.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){return{c0:this.Fp.cmov(t,n,s),c1:this.Fp.cmov(r,o,s)}}reim({c0:t,c1:r}){
return{re:t,im:r}}Fp4Square(t,r){let n=this,o=n.sqr(t),s=n.sqr(r);return{first:n.add(n.mulByNonresidue(s),o),second:n.sub(n.sub(n.sqr(n.add(t,r)),o),s)}}mulByNonresidue({
c0:t,c1:r}){return this.mul({c0:t,c1:r},this.NONRESIDUE)}frobeniusMap({c0:t,c1:r},n){return{c0:t,c1:this.Fp.mul(r,this.FROBENIUS_COEFFICIENTS[n%2])}}},yr=class{constructor(t){
this.MASK=zt,this.Fp2=t,this.ORDER=t.ORDER,this.BITS=3*t.BITS,this.BYTES=3*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO,c2:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO,c2:t.ZERO};let{Fp:r}=t,n=wr(t,t.NONRESIDUE,r.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=n[0],this.FROBENIUS_COEFFICIENTS_2=n[1],Object.seal(this)}add({
c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{c0:c.add(t,o),c1:c.add(r,s),c2:c.add(n,i)}}sub({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{
c0:c.sub(t,o),c1:c.sub(r,s),c2:c.sub(n,i)}}mul({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)};let{c0:i,
c1:c,c2:a}=o,f=s.mul(t,i),l=s.mul(r,c),d=s.mul(n,a);return{c0:s.add(f,s.mulByNonresidue(s.sub(s.mul(s.add(r,n),s.add(c,a)),s.add(l,d)))),c1:s.add(s.sub(s.mul(s.
add(t,r),s.add(i,c)),s.add(f,l)),s.mulByNonresidue(d)),c2:s.sub(s.add(l,s.mul(s.add(t,n),s.add(i,a))),s.add(f,d))}}sqr({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sqr(
t),i=o.mul(o.mul(t,r),ht),c=o.mul(o.mul(r,n),ht),a=o.sqr(n);return{c0:o.add(o.mulByNonresidue(c),s),c1:o.add(o.mulByNonresidue(a),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(t,r),n))),c),s),a)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}create(t){
return t}isValid({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.isValid(t)&&o.isValid(r)&&o.isValid(n)}is0({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.is0(t)&&o.is0(
r)&&o.is0(n)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}neg({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.neg(t),c1:o.neg(r),c2:o.neg(n)}}eql({c0:t,c1:r,
c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return c.eql(t,o)&&c.eql(r,s)&&c.eql(n,i)}sqrt(t){return _e()}div(t,r){let{Fp2:n}=this,{Fp:o}=n;return this.mul(t,typeof r==
"bigint"?o.inv(o.create(r)):this.inv(r))}pow(t,r){return Ve(this,t,r)}invertBatch(t){return xt(this,t)}inv({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sub(o.sqr(t),o.
mulByNonresidue(o.mul(n,r))),i=o.sub(o.mulByNonresidue(o.sqr(n)),o.mul(t,r)),c=o.sub(o.sqr(r),o.mul(t,n)),a=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(n,i),o.mul(
r,c))),o.mul(t,s)));return{c0:o.mul(a,s),c1:o.mul(a,i),c2:o.mul(a,c)}}fromBytes(t){let{Fp2:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+t.length);let n=r.BYTES;return{c0:r.fromBytes(t.subarray(0,n)),c1:r.fromBytes(t.subarray(n,n*2)),c2:r.fromBytes(t.subarray(2*n))}}toBytes({c0:t,c1:r,c2:n}){
let{Fp2:o}=this;return F(o.toBytes(t),o.toBytes(r),o.toBytes(n))}cmov({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i},c){let{Fp2:a}=this;return{c0:a.cmov(t,o,c),c1:a.cmov(r,s,
c),c2:a.cmov(n,i,c)}}fromBigSix(t){let{Fp2:r}=this;if(!Array.isArray(t)||t.length!==6)throw new Error("invalid Fp6 usage");return{c0:r.fromBigTuple(t.slice(0,2)),
c1:r.fromBigTuple(t.slice(2,4)),c2:r.fromBigTuple(t.slice(4,6))}}frobeniusMap({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(t,o),c1:s.mul(s.frobeniusMap(
r,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(n,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.
mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)}}mulByNonresidue({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(n),c1:t,c2:r}}mul1({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(n,o)),c1:s.mul(t,o),c2:s.mul(r,o)}}mul01({c0:t,c1:r,c2:n},o,s){let{Fp2:i}=this,c=i.mul(t,o),a=i.mul(r,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(r,n),s),a)),c),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(t,r)),c),a),c2:i.add(i.sub(i.mul(i.add(t,n),o),c),a)}}},xr=class{constructor(t,r){this.MASK=
zt;let{Fp2:n}=t,{Fp:o}=n;this.Fp6=t,this.ORDER=n.ORDER,this.BITS=2*t.BITS,this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO},this.FROBENIUS_COEFFICIENTS=wr(n,n.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=r.X_LEN,this.finalExponentiate=r.Fp12finalExponentiate}create(t){return t}isValid({
c0:t,c1:r}){let{Fp6:n}=this;return n.isValid(t)&&n.isValid(r)}is0({c0:t,c1:r}){let{Fp6:n}=this;return n.is0(t)&&n.is0(r)}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}neg({c0:t,c1:r}){let{Fp6:n}=this;return{c0:n.neg(t),c1:n.neg(r)}}eql({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return s.eql(t,n)&&s.eql(r,o)}sqrt(t){_e()}inv({
c0:t,c1:r}){let{Fp6:n}=this,o=n.inv(n.sub(n.sqr(t),n.mulByNonresidue(n.sqr(r))));return{c0:n.mul(t,o),c1:n.neg(n.mul(r,o))}}div(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
Fp:s}=o;return this.mul(t,typeof r=="bigint"?s.inv(s.create(r)):this.inv(r))}pow(t,r){return Ve(this,t,r)}invertBatch(t){return xt(this,t)}add({c0:t,c1:r},{c0:n,
c1:o}){let{Fp6:s}=this;return{c0:s.add(t,n),c1:s.add(r,o)}}sub({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return{c0:s.sub(t,n),c1:s.sub(r,o)}}mul({c0:t,c1:r},n){let{
Fp6:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,c=o.mul(t,s),a=o.mul(r,i);return{c0:o.add(c,o.mulByNonresidue(a)),c1:o.sub(
o.mul(o.add(t,r),o.add(s,i)),o.add(c,a))}}sqr({c0:t,c1:r}){let{Fp6:n}=this,o=n.mul(t,r);return{c0:n.sub(n.sub(n.mul(n.add(n.mulByNonresidue(r),t),n.add(t,r)),o),
n.mulByNonresidue(o)),c1:n.add(o,o)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}fromBytes(t){
let{Fp6:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(
r.BYTES))}}toBytes({c0:t,c1:r}){let{Fp6:n}=this;return F(n.toBytes(t),n.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){let{Fp6:i}=this;return{c0:i.cmov(t,n,s),c1:i.
cmov(r,o,s)}}fromBigTwelve(t){let{Fp6:r}=this;return{c0:r.fromBigSix(t.slice(0,6)),c1:r.fromBigSix(t.slice(6,12))}}frobeniusMap(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
c0:s,c1:i,c2:c}=n.frobeniusMap(t.c1,r),a=this.FROBENIUS_COEFFICIENTS[r%12];return{c0:n.frobeniusMap(t.c0,r),c1:n.create({c0:o.mul(s,a),c1:o.mul(i,a),c2:o.mul(c,
a)})}}mulByFp2({c0:t,c1:r},n){let{Fp6:o}=this;return{c0:o.mulByFp2(t,n),c1:o.mulByFp2(r,n)}}conjugate({c0:t,c1:r}){return{c0:t,c1:this.Fp6.neg(r)}}mul014({c0:t,
c1:r},n,o,s){let{Fp6:i}=this,{Fp2:c}=i,a=i.mul01(t,n,o),f=i.mul1(r,s);return{c0:i.add(i.mulByNonresidue(f),a),c1:i.sub(i.sub(i.mul01(i.add(r,t),n,c.add(o,s)),a),
f)}}mul034({c0:t,c1:r},n,o,s){let{Fp6:i}=this,{Fp2:c}=i,a=i.create({c0:c.mul(t.c0,n),c1:c.mul(t.c1,n),c2:c.mul(t.c2,n)}),f=i.mul01(r,o,s),l=i.mul01(i.add(t,r),c.
add(n,o),s);return{c0:i.add(i.mulByNonresidue(f),a),c1:i.sub(l,i.add(a,f))}}_cyclotomicSquare({c0:t,c1:r}){let{Fp6:n}=this,{Fp2:o}=n,{c0:s,c1:i,c2:c}=t,{c0:a,c1:f,
c2:l}=r,{first:d,second:u}=o.Fp4Square(s,f),{first:h,second:b}=o.Fp4Square(a,c),{first:g,second:x}=o.Fp4Square(i,l),p=o.mulByNonresidue(x);return{c0:n.create({c0:o.
add(o.mul(o.sub(d,s),ht),d),c1:o.add(o.mul(o.sub(h,i),ht),h),c2:o.add(o.mul(o.sub(g,c),ht),g)}),c1:n.create({c0:o.add(o.mul(o.add(p,a),ht),p),c1:o.add(o.mul(o.add(
u,f),ht),u),c2:o.add(o.mul(o.add(b,l),ht),b)})}}_cyclotomicExp(t,r){let n=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)n=this._cyclotomicSquare(n),bo(r,o)&&(n=this.
mul(n,t));return n}};function $o(e){let t=dt(e.ORDER),r=new gr(t,e),n=new yr(r),o=new xr(n,e);return{Fp:t,Fp2:r,Fp6:n,Fp12:o}}var it=BigInt(0),vn=BigInt(1),Bt=BigInt(2),Sn=BigInt(3),Ye=BigInt(4),ae=BigInt("0xd201000000010000"),Ti=Ft(ae),Ee={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:it,b:Ye,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},Ni=dt(Ee.n,{modFromBytes:!0,isLE:!0}),{Fp:q,Fp2:G,Fp6:Li,
Fp12:P}=$o({ORDER:Ee.p,X_LEN:Ti,FP2_NONRESIDUE:[vn,vn],Fp2mulByB:({c0:e,c1:t})=>{let r=q.mul(e,Ye),n=q.mul(t,Ye);return{c0:q.sub(r,n),c1:q.add(r,n)}},Fp12finalExponentiate:e=>{
let t=ae,r=P.div(P.frobeniusMap(e,6),e),n=P.mul(P.frobeniusMap(r,2),r),o=P.conjugate(P._cyclotomicExp(n,t)),s=P.mul(P.conjugate(P._cyclotomicSquare(n)),o),i=P.conjugate(
P._cyclotomicExp(s,t)),c=P.conjugate(P._cyclotomicExp(i,t)),a=P.mul(P.conjugate(P._cyclotomicExp(c,t)),P._cyclotomicSquare(o)),f=P.conjugate(P._cyclotomicExp(a,
t)),l=P.frobeniusMap(P.mul(o,c),2),d=P.frobeniusMap(P.mul(i,n),3),u=P.frobeniusMap(P.mul(a,P.conjugate(n)),1),h=P.mul(P.mul(f,P.conjugate(s)),n);return P.mul(P.
mul(P.mul(l,d),u),h)}}),{G2psi:Qo,G2psi2:Ri}=Wo(q,G,G.div(G.ONE,G.NONRESIDUE)),Br=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",encodeDST:"BL\
S_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:q.ORDER,m:2,k:128,expand:"xmd",hash:Ge}),Sr={p:G.ORDER,n:Ee.n,h:BigInt("0x5d543a95414e7f1091d50792876a202cd91de4547\
085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:G.ZERO,b:G.fromBigTuple([Ye,Ye]),Gx:G.fromBigTuple([BigInt("0x024aa2b\
2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc\
7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:G.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e1935486\
08b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},_n=Xe(q.toBytes(it),{infinity:!0,compressed:!0});
function On(e){e=e.slice();let t=e[0]&224,r=!!(t>>7&1),n=!!(t>>6&1),o=!!(t>>5&1);return e[0]&=31,{compressed:r,infinity:n,sort:o,value:e}}function Xe(e,t){if(e[0]&
224)throw new Error("setMask: non-empty mask");return t.compressed&&(e[0]|=128),t.infinity&&(e[0]|=64),t.sort&&(e[0]|=32),e}function Ui(e,t,r){let{BYTES:n,ORDER:o}=q,
s=t.is0(),{x:i,y:c}=t.toAffine();if(r){if(s)return _n.slice();let a=!!(c*Bt/o);return Xe($(i,n),{compressed:!0,sort:a})}else return s?F(Uint8Array.of(64),new Uint8Array(
2*n-1)):F($(i,n),$(c,n))}function Er(e){e.assertValidity();let{BYTES:t,ORDER:r}=q,{x:n,y:o}=e.toAffine();if(e.is0())return _n.slice();let s=!!(o*Bt/r);return Xe(
$(n,t),{compressed:!0,sort:s})}function ki(e){let{compressed:t,infinity:r,sort:n,value:o}=On(e),{BYTES:s,ORDER:i}=q;if(o.length===48&&t){let c=st(o),a=q.create(
c&Ot(q.BITS));if(r){if(a!==it)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:it,y:it}}let f=q.add(q.pow(a,Sn),q.create(Ee.
b)),l=q.sqrt(f);if(!l)throw new Error("invalid G1 point: compressed point");return l*Bt/i!==BigInt(n)&&(l=q.neg(l)),{x:q.create(a),y:q.create(l)}}else if(o.length===
96&&!t){let c=st(o.subarray(0,s)),a=st(o.subarray(s));if(r){if(c!==it||a!==it)throw new Error("G1: non-empty point at infinity");return Nt.G1.Point.ZERO.toAffine()}
return{x:q.create(c),y:q.create(a)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function Jo(e){let{infinity:t,sort:r,value:n}=On(Y("signature\
Hex",e,48)),o=q.ORDER,s=Nt.G1.Point,i=st(n);if(t)return s.ZERO;let c=q.create(i&Ot(q.BITS)),a=q.add(q.pow(c,Sn),q.create(Ee.b)),f=q.sqrt(a);if(!f)throw new Error(
"invalid G1 point: compressed");let l=BigInt(r);f*Bt/o!==l&&(f=q.neg(f));let d=s.fromAffine({x:c,y:f});return d.assertValidity(),d}function qi(e,t,r){let{BYTES:n,
ORDER:o}=q,s=t.is0(),{x:i,y:c}=t.toAffine();if(r){if(s)return F(_n,$(it,n));let a=!!(c.c1===it?c.c0*Bt/o:c.c1*Bt/o);return F(Xe($(i.c1,n),{compressed:!0,sort:a}),
$(i.c0,n))}else{if(s)return F(Uint8Array.of(64),new Uint8Array(4*n-1));let{re:a,im:f}=G.reim(i),{re:l,im:d}=G.reim(c);return F($(f,n),$(a,n),$(d,n),$(l,n))}}function vr(e){
e.assertValidity();let{BYTES:t}=q;if(e.is0())return F(_n,$(it,t));let{x:r,y:n}=e.toAffine(),{re:o,im:s}=G.reim(r),{re:i,im:c}=G.reim(n),f=!!((c>it?c*Bt:i*Bt)/q.
ORDER&vn),l=o;return F(Xe($(s,t),{sort:f,compressed:!0}),$(l,t))}function Hi(e){let{BYTES:t,ORDER:r}=q,{compressed:n,infinity:o,sort:s,value:i}=On(e);if(!n&&!o&&
s||!n&&o&&s||s&&o&&n)throw new Error("invalid encoding flag: "+(e[0]&224));let c=(a,f,l)=>st(a.slice(f,l));if(i.length===96&&n){if(o){if(i.reduce((b,g)=>b!==0?g+
1:g,0)>0)throw new Error("invalid G2 point: compressed");return{x:G.ZERO,y:G.ZERO}}let a=c(i,0,t),f=c(i,t,2*t),l=G.create({c0:q.create(f),c1:q.create(a)}),d=G.add(
G.pow(l,Sn),Sr.b),u=G.sqrt(d),h=u.c1===it?u.c0*Bt/r:u.c1*Bt/r?vn:it;return u=s&&h>0?u:G.neg(u),{x:l,y:u}}else if(i.length===192&&!n){if(o){if(i.reduce((u,h)=>u!==
0?h+1:h,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:G.ZERO,y:G.ZERO}}let a=c(i,0*t,1*t),f=c(i,1*t,2*t),l=c(i,2*t,3*t),d=c(i,3*t,4*t);return{
x:G.fromBigTuple([f,a]),y:G.fromBigTuple([d,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function ts(e){let{ORDER:t}=q,{infinity:r,sort:n,
value:o}=On(Y("signatureHex",e)),s=Nt.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature length, expected 96/192 bytes");let c=st(
o.slice(0,i)),a=st(o.slice(i));if(r)return s.ZERO;let f=q.create(c&Ot(q.BITS)),l=q.create(a),d=G.create({c0:l,c1:f}),u=G.add(G.pow(d,Sn),Sr.b),h=G.sqrt(u);if(!h)
throw new Error("Failed to find a square root");let{re:b,im:g}=G.reim(h),x=BigInt(n),p=g>it&&g*Bt/t!==x,w=g===it&&b*Bt/t!==x;(p||w)&&(h=G.neg(h));let m=s.fromAffine(
{x:d,y:h});return m.assertValidity(),m}var Nt=jo({fields:{Fp:q,Fp2:G,Fp6:Li,Fp12:P,Fr:Ni},G1:{...Ee,Fp:q,htfDefaults:{...Br,m:1,DST:"BLS_SIG_BLS12381G1_XMD:SHA-\
256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(e,t)=>{let r=BigInt("0x5f19672fdf76ce51ba69c6076a0f77eaddb3a93be6f89688de17d813620a000\
22e01fffffffefffe"),n=new e(q.mul(t.X,r),t.Y,t.Z);return t.multiplyUnsafe(ae).negate().multiplyUnsafe(ae).equals(n)},clearCofactor:(e,t)=>t.multiplyUnsafe(ae).add(
t),mapToCurve:Gi,fromBytes:ki,toBytes:Ui,ShortSignature:{fromBytes(e){return X(e),Jo(e)},fromHex(e){return Jo(e)},toBytes(e){return Er(e)},toRawBytes(e){return Er(
e)},toHex(e){return W(Er(e))}}},G2:{...Sr,Fp:G,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f178731db956d82bf015d1212b02ec\
0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...Br},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:Pi,isTorsionFree:(e,t)=>t.
multiplyUnsafe(ae).negate().equals(Qo(e,t)),clearCofactor:(e,t)=>{let r=ae,n=t.multiplyUnsafe(r).negate(),o=Qo(e,t),s=t.double();return s=Ri(e,s),s=s.subtract(o),
o=n.add(o),o=o.multiplyUnsafe(r).negate(),s=s.add(o),s=s.subtract(n),s.subtract(t)},fromBytes:Hi,toBytes:qi,Signature:{fromBytes(e){return X(e),ts(e)},fromHex(e){
return ts(e)},toBytes(e){return vr(e)},toRawBytes(e){return vr(e)},toHex(e){return W(vr(e))}}},params:{ateLoopSize:ae,r:Ee.n,xNegative:!0,twistType:"multiplicat\
ive"},htfDefaults:Br,hash:Ge}),Di=dr(G,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6","0x5c759507e8e333e\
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
feb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(e=>e.map(t=>G.fromBigTuple(t.map(BigInt))))),Mi=dr(q,[["0x11a05f2b1e833340b809101dd99815856b303e88a2d7005ff2627\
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
000000000000000000000000000001"]].map(e=>e.map(t=>BigInt(t)))),Ci=br(q,{A:q.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac98936\
f8da0e0f97f5cf428082d584c1d")),B:q.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98e172be0")),Z:q.create(
BigInt(11))}),Zi=br(G,{A:G.create({c0:q.create(it),c1:q.create(BigInt(240))}),B:G.create({c0:q.create(BigInt(1012)),c1:q.create(BigInt(1012))}),Z:G.create({c0:q.
create(BigInt(-2)),c1:q.create(BigInt(-1))})});function Gi(e){let{x:t,y:r}=Ci(q.create(e[0]));return Mi(t,r)}function Pi(e){let{x:t,y:r}=Zi(G.fromBigTuple(e));return Di(
t,r)}var{G1:ns,G2:rs,fields:{Fp12:es,Fr:os}}=Nt,Fi="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",Vi=48;function ss(e,t){try{let r=e.fromBytes(t);return r.assertValidity(),
!r.is0()&&K(r.toBytes(!0),t)?r:null}catch{return null}}var _r=e=>ss(ns.Point,e),Or=e=>ss(rs.Point,e),An=e=>ns.hashToCurve(e,{DST:Fi}),Ar=({c0:e,c1:t})=>Q(...[t,
e].flatMap(r=>[r.c2,r.c1,r.c0]).flatMap(r=>[r.c1,r.c0]).map(r=>$(r,Vi))),In=()=>st(Jt(64))%(os.ORDER-1n)+1n;function Ir(e,t){let r=In();return e.multiply(r).add(
e.multiply(os.sub(t,r)))}var Ue=class e{constructor(t,r){this.bytes=t,this.hex=W(t),this.point=r}static from(t){let r=t&&Or(t);return t&&r&&new e(t,r)}signed(t,r){
let n=_r(r);return n!==null&&es.eql(Nt.pairingBatch([{g1:n.negate(),g2:rs.Point.BASE},{g1:An(t),g2:this.point}]),es.ONE)}},We=null;function pt(e){if(!We||We.hex!==
e){let t=At(String(e).trim());if(We=Ue.from(t),!We)throw new TypeError("this is not the key of a cluster"+(t?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return We}var Lt=class e{#t;constructor(t){D(typeof t=="object"&&t!==null&&!Array.isArray(t),"encoding","expected a JSON object"),this.#t=t}object(t){return new e(this.#t[t])}boolean(t){
let r=this.#t[t];return D(typeof r=="boolean","encoding",`${t} is neither true nor false`),r}integer(t){let r=this.#t[t]??0;return D(typeof r=="number"&&Number.
isSafeInteger(r)&&r>=0,"encoding",`${t} is not an integer from 0 to 2^53 - 1`),r}string(t){let r=this.#t[t]??"";return D(typeof r=="string","encoding",`${t} is \
not a string`),r}base64(t){let r=go(this.string(t));return D(r,"encoding",`${t} is not base64`),r}hex(t,r){let n=(this.#t[t]??null)===null?new Uint8Array(r??0):
At(this.string(t));return D(n,"encoding",`${t} is not hexadecimal`),D(r===void 0||n.length===r,"encoding",`${t} does not have ${r} bytes`),n}};var $e=ie(It({header:Ae,certificate:ft,key:ft,members:gt}));function Qe(e,t,r){let n=r&&Ue.from(At(r.named));return!n||n.hex===t.hex||!n.signed(r.message,r.certificate)?
new mt("key",e):Object.assign(new mt("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function Tr(e,t,r){t.forEach(
({header:s,key:i,members:c},a)=>{D(s.last&&K(s.next,j("abad/next/v1",i,c)),"key","a link's block does not name its key"),D(a===0||s.era>t[a-1].header.era,"key",
"the links are not in the order of their eras")});let n=[],o=e;for(let s of t.slice(t.findLastIndex(i=>K(i.key,e.bytes))+1)){if(!o.signed(gn(s.header),s.certificate))
throw n.length===0?Qe("the links do not begin with the trusted key",o,r):new mt("key","a link is not signed by the key before it");n.push({era:s.header.era,key:o});
let i=Ue.from(s.key);D(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:n}}function Ki(e,t){let r=pt(e),n=new Lt(t),o=n.string("key"),s=Tr(r,ye($e,
n.base64("links"),"encoding"));return D(s.key.hex===o,"key","the links do not lead to the named key"),{key:o}}var Je=({topic:e,value:t})=>Q("abad/attested/v1",j(e),j(t));function ji(e,t){let r=pt(e),n=new Lt(t),o=n.string("name"),s=n.boolean("value"),i=n.object("proof"),
c=i.string("key"),a=i.hex("certificate"),f=Q("abad/decided/v1",i.hex("cluster",32),Oe(i.integer("era")),j(o),Uint8Array.of(Number(s))),l=r.signed(f,a);if(!l&&c!==
""&&c!==r.hex)throw Qe("the decision names another key",r,{named:c,message:f,certificate:a});return D(l,"certificate","the decision is not signed by this key"),
{name:o,value:s}}function zi(e,t){let r=pt(e),n=new Lt(t),o={topic:n.string("topic"),value:n.base64("value")};return D(r.signed(Je(o),n.hex("certificate")),"cer\
tificate","the attestation is not signed by this key"),o}function Yi(e,t){let r=pt(e),n=new Lt(t),o=n.integer("round"),s=n.hex("signature"),i=j(s);return D(n.string(
"randomness")===W(i),"value","the randomness is not the hash of the signature"),D(r.signed(j(Oe(o)),s),"certificate","the round is not signed by this key"),{round:o,
randomness:i}}function Yt(e,t,r,n,o){return e=e+t+o|0,n=ot(n^e,16),r=r+n|0,t=ot(t^r,12),{a:e,b:t,c:r,d:n}}function Xt(e,t,r,n,o){return e=e+t+o|0,n=ot(n^e,8),r=r+n|0,t=ot(t^r,
7),{a:e,b:t,c:r,d:n}}function is(e,t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,x,p,w,m){let E=0;for(let S=0;S<n;S++)({a:o,b:a,c:u,d:x}=Yt(o,a,u,x,r[t+e[E++]])),{a:o,b:a,c:u,d:x}=Xt(o,a,u,x,r[t+e[E++]]),
{a:s,b:f,c:h,d:p}=Yt(s,f,h,p,r[t+e[E++]]),{a:s,b:f,c:h,d:p}=Xt(s,f,h,p,r[t+e[E++]]),{a:i,b:l,c:b,d:w}=Yt(i,l,b,w,r[t+e[E++]]),{a:i,b:l,c:b,d:w}=Xt(i,l,b,w,r[t+e[E++]]),
{a:c,b:d,c:g,d:m}=Yt(c,d,g,m,r[t+e[E++]]),{a:c,b:d,c:g,d:m}=Xt(c,d,g,m,r[t+e[E++]]),{a:o,b:f,c:b,d:m}=Yt(o,f,b,m,r[t+e[E++]]),{a:o,b:f,c:b,d:m}=Xt(o,f,b,m,r[t+e[E++]]),
{a:s,b:l,c:g,d:x}=Yt(s,l,g,x,r[t+e[E++]]),{a:s,b:l,c:g,d:x}=Xt(s,l,g,x,r[t+e[E++]]),{a:i,b:d,c:u,d:p}=Yt(i,d,u,p,r[t+e[E++]]),{a:i,b:d,c:u,d:p}=Xt(i,d,u,p,r[t+e[E++]]),
{a:c,b:a,c:h,d:w}=Yt(c,a,h,w,r[t+e[E++]]),{a:c,b:a,c:h,d:w}=Xt(c,a,h,w,r[t+e[E++]]);return{v0:o,v1:s,v2:i,v3:c,v4:a,v5:f,v6:l,v7:d,v8:u,v9:h,v10:b,v11:g,v12:x,v13:p,
v14:w,v15:m}}var cs=1024,as=64,Tn=32,us=8,Xi=1,Wi=2,$i=4,Qi=8,ds=7,tn=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
Ji=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],Nn=new Uint8Array(16*ds);Nn.forEach((e,t)=>Nn[t]=t<16?t:Nn[(t&-16)-16+Ji[t&15]]);function fs(e,t,r,n){let o=tn.slice(),
s=new Uint32Array(16);for(let i=0;i<e.length;i+=as){let c=Math.min(as,e.length-i),a=(i===0?r:0)|(i+c===e.length?n:0);s.fill(0);for(let l=0;l<c;l++)s[l>>2]|=e[i+
l]<<8*(l&3);let f=is(Nn,0,s,ds,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],tn[0],tn[1],tn[2],tn[3],t,0,c,a);o.set([f.v0^f.v8,f.v1^f.v9,f.v2^f.v10,f.v3^f.v11,f.v4^f.
v12,f.v5^f.v13,f.v6^f.v14,f.v7^f.v15])}return new Uint8Array(Tn).map((i,c)=>o[c>>2]>>>8*(c&3))}var ke=e=>e.length<us?0:Number(ge(e).getBigUint64(0,!0));function Ln(e,t,r,n){
let o=new Uint8Array(n-r),s=us;function i(c,a,f,l){if(a<=r||c>=n)return!0;let d=a-c<=cs,u=e.subarray(s,s+=d?a-c:2*Tn);if(s>e.length)return!1;if(d)return o.set(u.
subarray(Math.max(r-c,0),n-c),Math.max(c-r,0)),K(fs(u,c/cs,Xi,Wi|l),f);let h=c+2**(31-Math.clz32(a-c-1));return K(fs(u,0,$i,l),f)&&i(c,h,u.subarray(0,Tn),0)&&i(
h,a,u.subarray(Tn),0)}return i(0,ke(e),t,Qi)&&s===e.length?o:null}var Wt=16,Lr=16,Rn=4,Nr=4,ls=Wt+1+Rn,tc=8<<20;function Rr({digest:e,countSlice:t},r){let n=ke(t);D(n>=Lr+ls+Nr&&n<=tc,r,"no batch has this size");let o=Ln(t,e,n-
Nr,n);D(o,r,"the count slice does not match the batch's digest");let s=ge(o).getUint32(0);return D(Lr+ls*s+Nr<=n,r,"the batch is too small for its count"),s}function hs(e){
let{digest:t,record:r,endsSlice:n,recordSlice:o}=e,s=Rr(e,"record"),i=ke(e.countSlice);D(r<s,"record","the batch has no such record"),D(ke(n)===i&&ke(o)===i,"re\
cord","the slices name different sizes");let c=i-Rn*(s-r),a=Ln(n,t,c-(r===0?1:2)*Rn,c);D(a,"record","the ends slice does not match the batch's digest");let f=r===
0?Lr:ge(a).getUint32(0),l=ge(a).getUint32(a.length-Rn);D(f===e.begin,"record","the record begins elsewhere"),D(f+Wt<l&&l<=i,"record","the record's bounds are im\
possible");let d=Ln(o,t,f,l);return D(d,"record","the record slice does not match the batch's digest"),d}var ec=4096,Ur=4,kr=ie(Ae,ec),ps=It({headers:kr,certificate:ft,links:$e},{headers:[],links:[]});function bs(e,t,r,{headers:n,certificate:o,links:s}){let i=r;for(let d of n)
D(K(d.previous,j(i.encoded)),"headers","a header does not follow the one before it"),i=d;let c=gn(i),a={named:t,message:c,certificate:o},{key:f,earlier:l}=Tr(e,
s,a);if(t!==""&&t!==f.hex)throw Qe("the proof names a key that does not follow from the trusted one",f,a);return D(f.signed(c,o),"certificate","the block is not\
 signed by this key"),{key:f,earlier:l,signed:Number(i.height)}}function ms(e,t,r,n,o){try{return bs(e,t,r,n)}catch(s){if(!o||!(s instanceof mt))throw s;try{return bs(
e,"",r,o)}catch(i){throw i instanceof mt?s:i}}}var nc=It({digest:gt,countSlice:ft,skip:ft},{skip:bt}),rc=It({batches:ie(nc,mn),clock:se,horizon:se},{clock:0n,horizon:0n}),qr=(e,t)=>((e[t>>>3]??0)>>(t&7)&1)===
1;function ys(e,t){let r=0;for(let n=0;n<t;n++)qr(e,n)&&r++;return r}function oc(e){let t=Rr(e,"index"),{skip:r}=e;D(r.length===0||r.length===Math.ceil(t/8),"in\
dex","a batch's skip has the wrong size");let n=t-ys(r,8*r.length);return D(n>=0,"index","a batch skips more records than it has"),n}var gs=e=>e.reduce((t,r)=>t+
r,0);function xs(e,t){let{batches:r,clock:n,horizon:o}=ye(rc,t,"index"),s=r.map(yn);n&&s.push(j("clock",Oe(n))),o&&s.push(j("horizon",Oe(o))),D(s.length===e.leaves&&
K(bn(s),e.header.root),"index","the batches are not those of the block");let i=r.map(oc),c=r[e.place];return D(BigInt(gs(i))===e.header.values,"index","the batc\
hes do not add up to the block's values"),D(c&&K(c.digest,e.digest)&&K(c.skip,e.skip),"index","the value's batch is not at its place"),gs(i.slice(0,e.place))+e.
record-ys(e.skip,e.record)}function ws(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function sc(e){if(typeof e!="boolean")throw new Error(`b\
oolean expected, not ${e}`)}function ct(e,...t){if(!ws(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("Uint8Array expected of length "+t+", \
got length="+e.length)}function en(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function Hr(e,t){ct(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function Bs(e){return new Uint8Array(
e.buffer,e.byteOffset,e.byteLength)}function Rt(e){return new Uint32Array(e.buffer,e.byteOffset,Math.floor(e.byteLength/4))}function Ut(...e){for(let t=0;t<e.length;t++)
e[t].fill(0)}function qe(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}var ic=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function cc(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function He(e){if(typeof e=="string")e=cc(e);else if(ws(e))e=ve(e);else throw new Error("Uint8Array expected, got "+typeof e);return e}function Es(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}var vs=(e,t)=>{function r(n,...o){if(ct(n),!ic)throw new Error("Non little-endian hardware is not yet supported");if(e.nonceLength!==void 0){let l=o[0];if(!l)throw new Error(
"nonce / iv required");e.varSizeNonce?ct(l):ct(l,e.nonceLength)}let s=e.tagLength;s&&o[1]!==void 0&&ct(o[1]);let i=t(n,...o),c=(l,d)=>{if(d!==void 0){if(l!==2)throw new Error(
"cipher output not supported");ct(d)}},a=!1;return{encrypt(l,d){if(a)throw new Error("cannot encrypt() twice with same key + nonce");return a=!0,ct(l),c(i.encrypt.
length,d),i.encrypt(l,d)},decrypt(l,d){if(ct(l),s&&l.length<s)throw new Error("invalid ciphertext length: smaller than tagLength="+s);return c(i.decrypt.length,
d),i.decrypt(l,d)}}}return Object.assign(r,e),r};function Ss(e,t,r=!0){if(t===void 0)return new Uint8Array(e);if(t.length!==e)throw new Error("invalid output le\
ngth, expected "+e+", got: "+t.length);if(r&&!nn(t))throw new Error("invalid output, must be aligned");return t}function Un(e,t,r,n){if(typeof e.setBigUint64=="\
function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),c=Number(r&s),a=n?4:0,f=n?0:4;e.setUint32(t+a,i,n),e.setUint32(t+f,
c,n)}function _s(e,t,r){sc(r);let n=new Uint8Array(16),o=qe(n);return Un(o,0,BigInt(t),r),Un(o,8,BigInt(e),r),n}function nn(e){return e.byteOffset%4===0}function ve(e){
return Uint8Array.from(e)}var $t=16,Mr=new Uint8Array(16),Mt=Rt(Mr),ac=225,fc=(e,t,r,n)=>{let o=n&1;return{s3:r<<31|n>>>1,s2:t<<31|r>>>1,s1:e<<31|t>>>1,s0:e>>>1^ac<<24&-(o&1)}},Et=e=>(e>>>
0&255)<<24|(e>>>8&255)<<16|(e>>>16&255)<<8|e>>>24&255|0;function uc(e){e.reverse();let t=e[15]&1,r=0;for(let n=0;n<e.length;n++){let o=e[n];e[n]=o>>>1|r,r=(o&1)<<
7}return e[0]^=-t&225,e}var dc=e=>e>64*1024?8:e>1024?4:2,kn=class{constructor(t,r){this.blockLen=$t,this.outputLen=$t,this.s0=0,this.s1=0,this.s2=0,this.s3=0,this.
finished=!1,t=He(t),ct(t,16);let n=qe(t),o=n.getUint32(0,!1),s=n.getUint32(4,!1),i=n.getUint32(8,!1),c=n.getUint32(12,!1),a=[];for(let b=0;b<128;b++)a.push({s0:Et(
o),s1:Et(s),s2:Et(i),s3:Et(c)}),{s0:o,s1:s,s2:i,s3:c}=fc(o,s,i,c);let f=dc(r||1024);if(![1,2,4,8].includes(f))throw new Error("ghash: invalid window size, expec\
ted 2, 4 or 8");this.W=f;let d=128/f,u=this.windowSize=2**f,h=[];for(let b=0;b<d;b++)for(let g=0;g<u;g++){let x=0,p=0,w=0,m=0;for(let E=0;E<f;E++){if(!(g>>>f-E-
1&1))continue;let{s0:A,s1:T,s2:L,s3:B}=a[f*b+E];x^=A,p^=T,w^=L,m^=B}h.push({s0:x,s1:p,s2:w,s3:m})}this.t=h}_updateBlock(t,r,n,o){t^=this.s0,r^=this.s1,n^=this.s2,
o^=this.s3;let{W:s,t:i,windowSize:c}=this,a=0,f=0,l=0,d=0,u=(1<<s)-1,h=0;for(let b of[t,r,n,o])for(let g=0;g<4;g++){let x=b>>>8*g&255;for(let p=8/s-1;p>=0;p--){
let w=x>>>s*p&u,{s0:m,s1:E,s2:S,s3:A}=i[h*c+w];a^=m,f^=E,l^=S,d^=A,h+=1}}this.s0=a,this.s1=f,this.s2=l,this.s3=d}update(t){en(this),t=He(t),ct(t);let r=Rt(t),n=Math.
floor(t.length/$t),o=t.length%$t;for(let s=0;s<n;s++)this._updateBlock(r[s*4+0],r[s*4+1],r[s*4+2],r[s*4+3]);return o&&(Mr.set(t.subarray(n*$t)),this._updateBlock(
Mt[0],Mt[1],Mt[2],Mt[3]),Ut(Mt)),this}destroy(){let{t}=this;for(let r of t)r.s0=0,r.s1=0,r.s2=0,r.s3=0}digestInto(t){en(this),Hr(t,this),this.finished=!0;let{s0:r,
s1:n,s2:o,s3:s}=this,i=Rt(t);return i[0]=r,i[1]=n,i[2]=o,i[3]=s,t}digest(){let t=new Uint8Array($t);return this.digestInto(t),this.destroy(),t}},Dr=class extends kn{constructor(t,r){
t=He(t),ct(t);let n=uc(ve(t));super(n,r),Ut(n)}update(t){t=He(t),en(this);let r=Rt(t),n=t.length%$t,o=Math.floor(t.length/$t);for(let s=0;s<o;s++)this._updateBlock(
Et(r[s*4+3]),Et(r[s*4+2]),Et(r[s*4+1]),Et(r[s*4+0]));return n&&(Mr.set(t.subarray(o*$t)),this._updateBlock(Et(Mt[3]),Et(Mt[2]),Et(Mt[1]),Et(Mt[0])),Ut(Mt)),this}digestInto(t){
en(this),Hr(t,this),this.finished=!0;let{s0:r,s1:n,s2:o,s3:s}=this,i=Rt(t);return i[0]=r,i[1]=n,i[2]=o,i[3]=s,t.reverse()}};function Os(e){let t=(n,o)=>e(o,n.length).
update(He(n)).digest(),r=e(new Uint8Array(16),0);return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=(n,o)=>e(n,o),t}var Cr=Os((e,t)=>new kn(e,t)),lc=Os(
(e,t)=>new Dr(e,t));var Gr=16,hc=4,qn=new Uint8Array(Gr),bc=283;function Pr(e){return e<<1^bc&-(e>>7)}function As(e,t){let r=0;for(;t>0;t>>=1)r^=e&-(t&1),e=Pr(e);return r}var pc=(()=>{
let e=new Uint8Array(256);for(let r=0,n=1;r<256;r++,n^=Pr(n))e[r]=n;let t=new Uint8Array(256);t[0]=99;for(let r=0;r<255;r++){let n=e[255-r];n|=n<<8,t[e[r]]=(n^n>>
4^n>>5^n>>6^n>>7^99)&255}return Ut(e),t})();var mc=e=>e<<24|e>>>8,Zr=e=>e<<8|e>>>24;function gc(e,t){if(e.length!==256)throw new Error("Wrong sbox length");let r=new Uint32Array(256).map((f,l)=>t(e[l])),n=r.map(Zr),o=n.map(Zr),s=o.map(Zr),i=new Uint32Array(
256*256),c=new Uint32Array(256*256),a=new Uint16Array(256*256);for(let f=0;f<256;f++)for(let l=0;l<256;l++){let d=f*256+l;i[d]=r[f]^n[l],c[d]=o[f]^s[l],a[d]=e[f]<<
8|e[l]}return{sbox:e,sbox2:a,T0:r,T1:n,T2:o,T3:s,T01:i,T23:c}}var Ts=gc(pc,e=>As(e,3)<<24|e<<16|e<<8|As(e,2));var yc=(()=>{let e=new Uint8Array(16);for(let t=0,r=1;t<16;t++,r=Pr(r))e[t]=r;return e})();function xc(e){ct(e);let t=e.length;if(![16,24,32].includes(t))throw new Error(
"aes: invalid key size, should be 16, 24 or 32, got "+t);let{sbox2:r}=Ts,n=[];nn(e)||n.push(e=ve(e));let o=Rt(e),s=o.length,i=a=>rn(r,a,a,a,a),c=new Uint32Array(
t+28);c.set(o);for(let a=s;a<c.length;a++){let f=c[a-1];a%s===0?f=i(mc(f))^yc[a/s-1]:s>6&&a%s===4&&(f=i(f)),c[a]=c[a-s]^f}return Ut(...n),c}function Hn(e,t,r,n,o,s){return e[r<<8&65280|n>>>8&255]^t[o>>>8&65280|s>>>24&255]}function rn(e,t,r,n,o){return e[t&255|r&65280]|e[n>>>16&255|o>>>16&65280]<<16}
function Is(e,t,r,n,o){let{sbox2:s,T01:i,T23:c}=Ts,a=0;t^=e[a++],r^=e[a++],n^=e[a++],o^=e[a++];let f=e.length/4-2;for(let b=0;b<f;b++){let g=e[a++]^Hn(i,c,t,r,n,
o),x=e[a++]^Hn(i,c,r,n,o,t),p=e[a++]^Hn(i,c,n,o,t,r),w=e[a++]^Hn(i,c,o,t,r,n);t=g,r=x,n=p,o=w}let l=e[a++]^rn(s,t,r,n,o),d=e[a++]^rn(s,r,n,o,t),u=e[a++]^rn(s,n,
o,t,r),h=e[a++]^rn(s,o,t,r,n);return{s0:l,s1:d,s2:u,s3:h}}function Dn(e,t,r,n,o){ct(r,Gr),ct(n),o=Ss(n.length,o);let s=r,i=Rt(s),c=qe(s),a=Rt(n),f=Rt(o),l=t?0:12,d=n.length,u=c.getUint32(l,t),{s0:h,s1:b,s2:g,s3:x}=Is(e,
i[0],i[1],i[2],i[3]);for(let w=0;w+4<=a.length;w+=4)f[w+0]=a[w+0]^h,f[w+1]=a[w+1]^b,f[w+2]=a[w+2]^g,f[w+3]=a[w+3]^x,u=u+1>>>0,c.setUint32(l,u,t),{s0:h,s1:b,s2:g,
s3:x}=Is(e,i[0],i[1],i[2],i[3]);let p=Gr*Math.floor(a.length/hc);if(p<d){let w=new Uint32Array([h,b,g,x]),m=Bs(w);for(let E=p,S=0;E<d;E++,S++)o[E]=n[E]^m[S];Ut(
w)}return o}function wc(e,t,r,n,o){let s=o?o.length:0,i=e.create(r,n.length+s);o&&i.update(o);let c=_s(8*n.length,8*s,t);i.update(n),i.update(c);let a=i.digest();return Ut(
c),a}var Ns=vs({blockSize:16,nonceLength:12,tagLength:16,varSizeNonce:!0},function(t,r,n){if(r.length<8)throw new Error("aes/gcm: invalid nonce length");let o=16;
function s(c,a,f){let l=wc(Cr,!1,c,f,n);for(let d=0;d<a.length;d++)l[d]^=a[d];return l}function i(){let c=xc(t),a=qn.slice(),f=qn.slice();if(Dn(c,!1,f,f,a),r.length===
12)f.set(r);else{let d=qn.slice(),u=qe(d);Un(u,8,BigInt(r.length*8),!1);let h=Cr.create(a).update(r).update(d);h.digestInto(f),h.destroy()}let l=Dn(c,!1,f,qn);return{
xk:c,authKey:a,counter:f,tagMask:l}}return{encrypt(c){let{xk:a,authKey:f,counter:l,tagMask:d}=i(),u=new Uint8Array(c.length+o),h=[a,f,l,d];nn(c)||h.push(c=ve(c)),
Dn(a,!1,l,c,u.subarray(0,c.length));let b=s(f,d,u.subarray(0,u.length-o));return h.push(b),u.set(b,c.length),Ut(...h),u},decrypt(c){let{xk:a,authKey:f,counter:l,
tagMask:d}=i(),u=[a,f,d,l];nn(c)||u.push(c=ve(c));let h=c.subarray(0,-o),b=c.subarray(-o),g=s(f,d,h);if(u.push(g),!Es(g,b))throw new Error("aes/gcm: invalid gha\
sh tag");let x=Dn(a,!1,l,h);return Ut(...u),x}}});var fe=BigInt(0),et=BigInt(1),Fr=BigInt(2),Bc=BigInt(8);function Ec(e,t,r,n){let o=e.sqr(r),s=e.sqr(n),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));
return e.eql(i,c)}function vc(e,t={}){let r=Bn("edwards",e,t,t.FpFnLE),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i}=s;Vt(t,{},{uvRatio:"function"});let c=Fr<<BigInt(o.BYTES*8)-
et,a=x=>n.create(x),f=t.uvRatio||((x,p)=>{try{return{isValid:!0,value:n.sqrt(n.div(x,p))}}catch{return{isValid:!1,value:fe}}});if(!Ec(n,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(x,p,w=!1){let m=w?et:fe;return ln("coordinate "+x,p,m,c),p}function d(x){if(!(x instanceof b))throw new Error("E\
xtendedPoint expected")}let u=oe((x,p)=>{let{X:w,Y:m,Z:E}=x,S=x.is0();p==null&&(p=S?Bc:n.inv(E));let A=a(w*p),T=a(m*p),L=n.mul(E,p);if(S)return{x:fe,y:et};if(L!==
et)throw new Error("invZ was invalid");return{x:A,y:T}}),h=oe(x=>{let{a:p,d:w}=s;if(x.is0())throw new Error("bad point: ZERO");let{X:m,Y:E,Z:S,T:A}=x,T=a(m*m),L=a(
E*E),B=a(S*S),_=a(B*B),U=a(T*p),I=a(B*a(U+L)),y=a(_+a(w*a(T*L)));if(I!==y)throw new Error("bad point: equation left != right (1)");let v=a(m*E),N=a(S*A);if(v!==
N)throw new Error("bad point: equation left != right (2)");return!0});class b{constructor(p,w,m,E){this.X=l("x",p),this.Y=l("y",w),this.Z=l("z",m,!0),this.T=l("\
t",E),Object.freeze(this)}static CURVE(){return s}static fromAffine(p){if(p instanceof b)throw new Error("extended point not allowed");let{x:w,y:m}=p||{};return l(
"x",w),l("y",m),new b(w,m,et,a(w*m))}static fromBytes(p,w=!1){let m=n.BYTES,{a:E,d:S}=s;p=Qn(re(p,m,"point")),me(w,"zip215");let A=Qn(p),T=p[m-1];A[m-1]=T&-129;
let L=yt(A),B=w?c:n.ORDER;ln("point.y",L,fe,B);let _=a(L*L),U=a(_-et),I=a(S*_-E),{isValid:y,value:v}=f(U,I);if(!y)throw new Error("bad point: invalid y coordina\
te");let N=(v&et)===et,H=(T&128)!==0;if(!w&&v===fe&&H)throw new Error("bad point: x=0 and x_0=1");return H!==N&&(v=a(-v)),b.fromAffine({x:v,y:L})}static fromHex(p,w=!1){
return b.fromBytes(Y("point",p),w)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(p=8,w=!0){return g.createCache(this,p),w||this.multiply(
Fr),this}assertValidity(){h(this)}equals(p){d(p);let{X:w,Y:m,Z:E}=this,{X:S,Y:A,Z:T}=p,L=a(w*T),B=a(S*E),_=a(m*T),U=a(A*E);return L===B&&_===U}is0(){return this.
equals(b.ZERO)}negate(){return new b(a(-this.X),this.Y,this.Z,a(-this.T))}double(){let{a:p}=s,{X:w,Y:m,Z:E}=this,S=a(w*w),A=a(m*m),T=a(Fr*a(E*E)),L=a(p*S),B=w+m,
_=a(a(B*B)-S-A),U=L+A,I=U-T,y=L-A,v=a(_*I),N=a(U*y),H=a(_*y),Z=a(I*U);return new b(v,N,Z,H)}add(p){d(p);let{a:w,d:m}=s,{X:E,Y:S,Z:A,T}=this,{X:L,Y:B,Z:_,T:U}=p,
I=a(E*L),y=a(S*B),v=a(T*m*U),N=a(A*_),H=a((E+S)*(L+B)-I-y),Z=N-v,O=N+v,R=a(y-w*I),k=a(H*Z),M=a(O*R),C=a(H*R),nt=a(Z*O);return new b(k,M,nt,C)}subtract(p){return this.
add(p.negate())}multiply(p){if(!o.isValidNot0(p))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:w,f:m}=g.cached(this,p,E=>wt(b,E));return wt(
b,[w,m])[0]}multiplyUnsafe(p,w=b.ZERO){if(!o.isValid(p))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return p===fe?b.ZERO:this.is0()||p===et?this:
g.unsafe(this,p,m=>wt(b,m),w)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return g.unsafe(this,s.n).is0()}toAffine(p){return u(this,p)}clearCofactor(){
return i===et?this:this.multiplyUnsafe(i)}toBytes(){let{x:p,y:w}=this.toAffine(),m=n.toBytes(w);return m[m.length-1]|=p&et?128:0,m}toHex(){return W(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(p){
return wt(b,p)}static msm(p,w){return Ne(b,o,p,w)}_setWindowSize(p){this.precompute(p)}toRawBytes(){return this.toBytes()}}b.BASE=new b(s.Gx,s.Gy,et,a(s.Gx*s.Gy)),
b.ZERO=new b(fe,et,et,fe),b.Fp=n,b.Fn=o;let g=new Te(b,o.BITS);return b.BASE.precompute(8),b}var Mn=class{constructor(t){this.ep=t}static fromBytes(t){_e()}static fromHex(t){
_e()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(t){return this.
ep.toAffine(t)}toHex(){return W(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(t){return this.assertSame(t),
this.init(this.ep.add(t.ep))}subtract(t){return this.assertSame(t),this.init(this.ep.subtract(t.ep))}multiply(t){return this.init(this.ep.multiply(t))}multiplyUnsafe(t){
return this.init(this.ep.multiplyUnsafe(t))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(t,r){return this.
init(this.ep.precompute(t,r))}toRawBytes(){return this.toBytes()}};function Sc(e,t,r={}){if(typeof t!="function")throw new Error('"hash" function param is requi\
red');Vt(r,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:n}=r,{BASE:o,Fp:s,Fn:i}=e,
c=r.randomBytes||Jt,a=r.adjustScalarBytes||(B=>B),f=r.domain||((B,_,U)=>{if(me(U,"phflag"),_.length||U)throw new Error("Contexts/pre-hash are not supported");return B});
function l(B){return i.create(yt(B))}function d(B){let _=m.secretKey;B=Y("private key",B,_);let U=Y("hashed private key",t(B),2*_),I=a(U.slice(0,_)),y=U.slice(_,
2*_),v=l(I);return{head:I,prefix:y,scalar:v}}function u(B){let{head:_,prefix:U,scalar:I}=d(B),y=o.multiply(I),v=y.toBytes();return{head:_,prefix:U,scalar:I,point:y,
pointBytes:v}}function h(B){return u(B).pointBytes}function b(B=Uint8Array.of(),..._){let U=F(..._);return l(t(f(U,Y("context",B),!!n)))}function g(B,_,U={}){B=
Y("message",B),n&&(B=n(B));let{prefix:I,scalar:y,pointBytes:v}=u(_),N=b(U.context,I,B),H=o.multiply(N).toBytes(),Z=b(U.context,H,v,B),O=i.create(N+Z*y);if(!i.isValid(
O))throw new Error("sign failed: invalid s");let R=F(H,i.toBytes(O));return re(R,m.signature,"result")}let x={zip215:!0};function p(B,_,U,I=x){let{context:y,zip215:v}=I,
N=m.signature;B=Y("signature",B,N),_=Y("message",_),U=Y("publicKey",U,m.publicKey),v!==void 0&&me(v,"zip215"),n&&(_=n(_));let H=N/2,Z=B.subarray(0,H),O=yt(B.subarray(
H,N)),R,k,M;try{R=e.fromBytes(U,v),k=e.fromBytes(Z,v),M=o.multiplyUnsafe(O)}catch{return!1}if(!v&&R.isSmallOrder())return!1;let C=b(y,k.toBytes(),R.toBytes(),_);
return k.add(R.multiplyUnsafe(C)).subtract(M).clearCofactor().is0()}let w=s.BYTES,m={secretKey:w,publicKey:w,signature:2*w,seed:w};function E(B=c(m.seed)){return re(
B,m.seed,"seed")}function S(B){let _=L.randomSecretKey(B);return{secretKey:_,publicKey:h(_)}}function A(B){return qt(B)&&B.length===i.BYTES}function T(B,_){try{
return!!e.fromBytes(B,_)}catch{return!1}}let L={getExtendedPublicKey:u,randomSecretKey:E,isValidSecretKey:A,isValidPublicKey:T,toMontgomery(B){let{y:_}=e.fromBytes(
B),U=m.publicKey,I=U===32;if(!I&&U!==57)throw new Error("only defined for 25519 and 448");let y=I?s.div(et+_,et-_):s.div(_-et,_+et);return s.toBytes(y)},toMontgomerySecret(B){
let _=m.secretKey;re(B,_);let U=t(B.subarray(0,_));return a(U).subarray(0,_)},randomPrivateKey:E,precompute(B=8,_=e.BASE){return _.precompute(B,!1)}};return Object.
freeze({keygen:S,getPublicKey:h,sign:g,verify:p,utils:L,Point:e,lengths:m})}function _c(e){let t={a:e.a,d:e.d,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=dt(
t.n,e.nBitLength,!0),o={Fp:r,Fn:n,uvRatio:e.uvRatio},s={randomBytes:e.randomBytes,adjustScalarBytes:e.adjustScalarBytes,domain:e.domain,prehash:e.prehash,mapToCurve:e.
mapToCurve};return{CURVE:t,curveOpts:o,hash:e.hash,eddsaOpts:s}}function Oc(e,t){let r=t.Point;return Object.assign({},t,{ExtendedPoint:r,CURVE:e,nBitLength:r.Fn.
BITS,nByteLength:r.Fn.BYTES})}function Ls(e){let{CURVE:t,curveOpts:r,hash:n,eddsaOpts:o}=_c(e),s=vc(t,r),i=Sc(s,n,o);return Oc(e,i)}var Ac=BigInt(0),Qt=BigInt(1),Rs=BigInt(2),d0=BigInt(3),Ic=BigInt(5),Tc=BigInt(8),De=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
on={p:De,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Tc,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function Nc(e){let t=BigInt(10),r=BigInt(20),n=BigInt(40),o=BigInt(80),
s=De,c=e*e%s*e%s,a=Tt(c,Rs,s)*c%s,f=Tt(a,Qt,s)*e%s,l=Tt(f,Ic,s)*f%s,d=Tt(l,t,s)*l%s,u=Tt(d,r,s)*d%s,h=Tt(u,n,s)*u%s,b=Tt(h,o,s)*h%s,g=Tt(b,o,s)*h%s,x=Tt(g,t,s)*
l%s;return{pow_p_5_8:Tt(x,Rs,s)*e%s,b2:c}}function Lc(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}var Vr=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function zr(e,t){let r=De,n=z(t*t*t,r),o=z(n*n*t,r),s=Nc(e*o).pow_p_5_8,i=z(e*n*s,r),c=z(t*i*i,r),a=i,f=z(i*Vr,r),l=c===e,d=c===
z(-e,r),u=c===z(-e*Vr,r);return l&&(i=a),(d||u)&&(i=f),Kt(i,r)&&(i=z(-i,r)),{isValid:l||d,value:i}}var ue=dt(on.p,{isLE:!0}),Rc=dt(on.n,{isLE:!0}),Uc={...on,Fp:ue,
hash:un,adjustScalarBytes:Lc,uvRatio:zr},vt=Ls(Uc);var Kr=Vr,kc=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),qc=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),Hc=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),Dc=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),Us=e=>zr(Qt,e),Mc=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),jr=e=>vt.Point.
Fp.create(yt(e)&Mc);function ks(e){let{d:t}=on,r=De,n=p=>ue.create(p),o=n(Kr*e*e),s=n((o+Qt)*Hc),i=BigInt(-1),c=n((i-t*o)*n(o+t)),{isValid:a,value:f}=zr(s,c),l=n(
f*e);Kt(l,r)||(l=n(-l)),a||(f=l),a||(i=o);let d=n(i*(o-Qt)*Dc-c),u=f*f,h=n((f+f)*c),b=n(d*kc),g=n(Qt-u),x=n(Qt+u);return new vt.Point(n(h*x),n(g*b),n(b*x),n(h*g))}
function Cc(e){X(e,64);let t=jr(e.subarray(0,32)),r=ks(t),n=jr(e.subarray(32,64)),o=ks(n);return new Ct(r.add(o))}var Ct=class e extends Mn{constructor(t){super(
t)}static fromAffine(t){return new e(vt.Point.fromAffine(t))}assertSame(t){if(!(t instanceof e))throw new Error("RistrettoPoint expected")}init(t){return new e(
t)}static hashToCurve(t){return Cc(Y("ristrettoHash",t,64))}static fromBytes(t){X(t,32);let{a:r,d:n}=on,o=De,s=E=>ue.create(E),i=jr(t);if(!K(ue.toBytes(i),t)||Kt(
i,o))throw new Error("invalid ristretto255 encoding 1");let c=s(i*i),a=s(Qt+r*c),f=s(Qt-r*c),l=s(a*a),d=s(f*f),u=s(r*n*l-d),{isValid:h,value:b}=Us(s(u*d)),g=s(b*
f),x=s(b*g*u),p=s((i+i)*g);Kt(p,o)&&(p=s(-p));let w=s(a*x),m=s(p*w);if(!h||Kt(m,o)||w===Ac)throw new Error("invalid ristretto255 encoding 2");return new e(new vt.
Point(p,w,Qt,m))}static fromHex(t){return e.fromBytes(Y("ristrettoHex",t,32))}static msm(t,r){return Ne(e,vt.Point.Fn,t,r)}toBytes(){let{X:t,Y:r,Z:n,T:o}=this.ep,
s=De,i=x=>ue.create(x),c=i(i(n+r)*i(n-r)),a=i(t*r),f=i(a*a),{value:l}=Us(i(c*f)),d=i(l*c),u=i(l*a),h=i(d*u*o),b;if(Kt(o*h,s)){let x=i(r*Kr),p=i(t*Kr);t=x,r=p,b=
i(d*qc)}else b=u;Kt(t*h,s)&&(r=i(-r));let g=i((n-r)*b);return Kt(g,s)&&(g=i(-g)),ue.toBytes(g)}equals(t){this.assertSame(t);let{X:r,Y:n}=this.ep,{X:o,Y:s}=t.ep,
i=f=>ue.create(f),c=i(r*s)===i(n*o),a=i(n*s)===i(r*o);return c||a}is0(){return this.equals(e.ZERO)}};Ct.BASE=new Ct(vt.Point.BASE);Ct.ZERO=new Ct(vt.Point.ZERO);
Ct.Fp=ue;Ct.Fn=Rc;var Zc={Point:Ct};var Cn="abad/sealed/v1",Yr="abad/envelope/v1",Xr=8,Gc=32,Wr=96,Pc=16,Fc=64,qs=64,Hs=128,Vc={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},Zt=class extends Error{name="Shut";constructor(t){super(Vc[t]),this.reason=t}},Zn=e=>j(e.bytes).subarray(
0,Xr),Ds=e=>Math.max(qs,2**(32-Math.clz32(e))),Ms=e=>Q("abad/opened/v1",e),Cs=(e,t,r,n)=>Ns(j("abad/kem/v1",e.subarray(-Wr),Ar(Nt.pairing(t,r))),new Uint8Array(
12),Q(e,n));function Zs(e,t,r,n,o){let s=In(),i=Q(o),c=new Uint8Array(Ds(i.length));return c.set(i),c[i.length]=Hs,e=Q(e,Ir(Nt.G2.Point.BASE,s).toBytes(!0)),Q(e,
Cs(e,Ir(An(r),s),t.point,n).encrypt(c))}function Gs(e,t,r){let n=e.length-r-Wr-Pc;if(!K(e.subarray(0,t.length),Q(t))||n<qs||n!==Ds(n-1))throw new Zt("malformed")}
function Ps(e,t,r,n){let o=Q(e.subarray(0,t+Wr)),s=Or(o.subarray(t)),i=_r(r);if(!s||!i)throw new Zt("garbled");let c;try{c=Cs(o,i,s,n).decrypt(e.subarray(o.length))}catch{
throw new Zt("garbled")}let a=c.findLastIndex(f=>f!==0);if(c[a]!==Hs)throw new Zt("garbled");return c.slice(0,a)}function Kc(e,t,r){let{Point:n}=vt,o=r.subarray(
0,32),s=n.Fn.create(yt(un(Q(o,e,t))));try{return K(n.BASE.multiplyUnsafe(yt(r.subarray(32))).subtract(n.fromBytes(Q(e),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function $r(e){let t=Cn.length+Xr,r=t+Wt,n=r+Gc,o=e.subarray(0,-Fc);Gs(o,Cn,n);let s=o.subarray(r,n);if(!Kc(s,o,e.subarray(o.length)))throw new Zt("fo\
rged");return{keyID:o.subarray(Cn.length,t),id:o.subarray(t,r),message:Ms(s),open:i=>Ps(o,n,i,bt)}}function jc(e,t,r){let n=pt(e),o=At(t);if(o?.length!==Wt)throw new TypeError(
"an id has 32 hexadecimal digits");let s=vt.utils.randomSecretKey(),i=vt.getPublicKey(s),c=Zs(Q(Cn,Zn(n),o,i),n,Ms(i),bt,r);return Q(c,vt.sign(c,s))}var zc=(e,t)=>$r(
e).open(At(t)??bt);function Yc(e,t,r,n){let o=pt(e);return Zs(Q(Yr,Zn(o)),o,Je(t),r,n)}function Xc(e,t,r){let n=Yr.length+Xr;return Gs(e,Yr,n),Ps(e,n,At(t)??bt,
r)}var Wc=(e,t,r)=>pt(e).signed(Je(t),At(r)??bt);function $c(e,t){let{bytes:r,point:n}=pt(e),o=Je(t);return{key:r.slice(),message:o,pairing:Nt.pairing(An(o),n)}}var sn=hn(32),Qc=It({header:Ae,certificate:ft,digest:gt,place:sn,leaves:sn,path:ie(gt),record:sn,begin:sn,countSlice:ft,endsSlice:ft,recordSlice:ft,skip:ft,links:$e,
headers:kr,format:sn},{path:[],skip:bt,links:[],headers:[],format:0});function Fs(e,t){let r=t.integer("block"),n=t.integer("index"),o=t.hex("id",Wt),s=t.base64(
"value"),i=t.string("key"),c=t.base64("index_proof"),a=ye(Qc,t.base64("proof"),"encoding"),{header:f}=a;D(a.format===(a.headers.length>0?Ur:0),"encoding",a.format>
Ur?nr:"the wrong format");let l=t.base64("endorsement"),d=l.length>0?ye(ps,l,"encoding"):null;D(f.height===BigInt(r),"block","the proof is of another block"),D(
a.place<a.leaves&&a.leaves<=mn,"batch","no block has such a place");let u=pn(yn(a),a.place,a.leaves,a.path);D(u&&K(u,f.root),"batch","the path does not lead to \
the block's root"),D(!qr(a.skip,a.record),"taken","the block has skipped this record");let h=hs(a);D(K(h.subarray(0,Wt),o)&&K(h.subarray(Wt),s),"value","the pro\
of is of another id or value");let b=c.length>0;D(n<f.values,"index","the block has fewer values"),D(!b||xs(a,c)===n,"index","the value has another index");let{
key:g,earlier:x,signed:p}=ms(e,i,f,a,d);return{proved:{block:r,index:n,indexProved:b,id:W(o),value:s,time:new Date(Number(f.time)),hash:W(j(f.encoded)),key:g.hex,
signed:p},keyOfEra:x.find(({era:m})=>m>=f.era)?.key??g}}var Jc=(e,t)=>Fs(pt(e),new Lt(t)).proved;function ta(e,t){let r=pt(e),n=new Lt(t),o=n.hex("opening"),{proved:s,
keyOfEra:i}=Fs(r,n);try{let c=$r(s.value);return D(W(c.id)===s.id,"opening","the value is sealed for another id"),K(c.keyID,Zn(i))?(D(i.signed(c.message,o),"ope\
ning","the opening is not the cluster's signature for this value"),{...s,text:c.open(o)}):{...s,text:null}}catch(c){throw c instanceof Zt?new mt("opening","the \
value does not open: "+c.message):c}}export{mt as ProofError,Zt as Shut,Nt as bls12_381,Wc as certifies,Ar as encodePairing,$c as lockOf,Xc as openEnvelope,zc as openValue,In as randomScalar,Zc as ristretto255,
Yc as sealTo,jc as sealValue,zi as verifyAttestation,Yi as verifyBeacon,ji as verifyDecision,Ki as verifyEras,ta as verifyText,Jc as verifyValue};
