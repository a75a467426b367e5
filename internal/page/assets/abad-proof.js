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
var Ut=class extends Error{name="ProofError";otherSigner=!1;constructor(t,r){super(`step ${t}: ${r}`),this.step=t,this.reason=r}};function D(e,t,r){if(!e)throw new Ut(
t,r)}var ue=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function kt(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function Zn(e){if(!Number.isSafeInteger(e)||e<0)throw new Error(
"positive integer expected, got "+e)}function Y(e,...t){if(!kt(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("U\
int8Array expected of length "+t+", got length="+e.length)}function Gn(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function Wr(e,t){Y(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function de(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function rn(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function ot(e,t){return e<<32-t|
e>>>t}var $r=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Ds=Array.from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function X(e){
if(Y(e),$r)return e.toHex();let t="";for(let r=0;r<e.length;r++)t+=Ds[e[r]];return t}var Zt={_0:48,_9:57,A:65,F:70,a:97,f:102};function Xr(e){if(e>=Zt._0&&e<=Zt.
_9)return e-Zt._0;if(e>=Zt.A&&e<=Zt.F)return e-(Zt.A-10);if(e>=Zt.a&&e<=Zt.f)return e-(Zt.a-10)}function le(e){if(typeof e!="string")throw new Error("hex string\
 expected, got "+typeof e);if($r)return Uint8Array.fromHex(e);let t=e.length,r=t/2;if(t%2)throw new Error("hex string expected, got unpadded hex of length "+t);
let n=new Uint8Array(r);for(let o=0,s=0;o<r;o++,s+=2){let i=Xr(e.charCodeAt(s)),c=Xr(e.charCodeAt(s+1));if(i===void 0||c===void 0){let a=e[s]+e[s+1];throw new Error(
'hex string expected, got non-hex character "'+a+'" at index '+s)}n[o]=i*16+c}return n}function qt(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function Pn(e){return typeof e=="string"&&(e=qt(e)),Y(e),e}function V(...e){let t=0;for(let n=0;n<e.length;n++){let o=e[n];Y(o),t+=o.length}let r=new Uint8Array(t);for(let n=0,o=0;n<e.length;n++){let s=e[n];r.set(s,o),o+=
s.length}return r}var nn=class{};function Vn(e){let t=n=>e().update(Pn(n)).digest(),r=e();return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=()=>e(),t}function Jt(e=32){if(ue&&typeof ue.getRandomValues=="function")return ue.getRandomValues(new Uint8Array(e));if(ue&&typeof ue.randomBytes=="function")return Uint8Array.
from(ue.randomBytes(e));throw new Error("crypto.getRandomValues must be defined")}function Ms(e,t,r,n){if(typeof e.setBigUint64=="function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),c=Number(r&s),a=n?
4:0,f=n?0:4;e.setUint32(t+a,i,n),e.setUint32(t+f,c,n)}function Qr(e,t,r){return e&t^~e&r}function Jr(e,t,r){return e&t^e&r^t&r}var De=class extends nn{constructor(t,r,n,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=t,this.outputLen=r,this.padOffset=n,this.isLE=o,this.buffer=new Uint8Array(t),
this.view=rn(this.buffer)}update(t){Gn(this),t=Pn(t),Y(t);let{view:r,buffer:n,blockLen:o}=this,s=t.length;for(let i=0;i<s;){let c=Math.min(o-this.pos,s-i);if(c===
o){let a=rn(t);for(;o<=s-i;i+=o)this.process(a,i);continue}n.set(t.subarray(i,i+c),this.pos),this.pos+=c,i+=c,this.pos===o&&(this.process(r,0),this.pos=0)}return this.
length+=t.length,this.roundClean(),this}digestInto(t){Gn(this),Wr(t,this),this.finished=!0;let{buffer:r,view:n,blockLen:o,isLE:s}=this,{pos:i}=this;r[i++]=128,de(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(n,0),i=0);for(let d=i;d<o;d++)r[d]=0;Ms(n,o-8,BigInt(this.length*8),s),this.process(n,0);let c=rn(t),
a=this.outputLen;if(a%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let f=a/4,l=this.get();if(f>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let d=0;d<f;d++)c.setUint32(4*d,l[d],s)}digest(){let{buffer:t,outputLen:r}=this;this.digestInto(t);let n=t.slice(0,r);return this.destroy(),
n}_cloneInto(t){t||(t=new this.constructor),t.set(...this.get());let{blockLen:r,buffer:n,length:o,finished:s,destroyed:i,pos:c}=this;return t.destroyed=i,t.finished=
s,t.length=o,t.pos=c,o%r&&t.buffer.set(n),t}clone(){return this._cloneInto()}},Gt=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var rt=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var on=BigInt(4294967295),to=BigInt(32);function Cs(e,t=!1){return t?{h:Number(e&on),l:Number(e>>to&on)}:{h:Number(e>>to&on)|0,l:Number(e&on)|0}}function eo(e,t=!1){
let r=e.length,n=new Uint32Array(r),o=new Uint32Array(r);for(let s=0;s<r;s++){let{h:i,l:c}=Cs(e[s],t);[n[s],o[s]]=[i,c]}return[n,o]}var Fn=(e,t,r)=>e>>>r,Kn=(e,t,r)=>e<<32-r|t>>>r,he=(e,t,r)=>e>>>r|t<<32-r,be=(e,t,r)=>e<<32-r|t>>>r,Me=(e,t,r)=>e<<64-r|t>>>r-32,Ce=(e,t,r)=>e>>>r-32|t<<64-r;function Ht(e,t,r,n){let o=(t>>>0)+(n>>>0);return{h:e+r+(o/2**32|0)|0,l:o|0}}var no=(e,t,r)=>(e>>>0)+(t>>>0)+(r>>>0),ro=(e,t,r,n)=>t+r+n+(e/2**32|0)|0,oo=(e,t,r,n)=>(e>>>
0)+(t>>>0)+(r>>>0)+(n>>>0),so=(e,t,r,n,o)=>t+r+n+o+(e/2**32|0)|0,io=(e,t,r,n,o)=>(e>>>0)+(t>>>0)+(r>>>0)+(n>>>0)+(o>>>0),co=(e,t,r,n,o,s)=>t+r+n+o+s+(e/2**32|0)|
0;var Gs=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),te=new Uint32Array(64),jn=class extends De{constructor(t=32){super(64,t,8,!1),this.A=Gt[0]|0,this.B=Gt[1]|
0,this.C=Gt[2]|0,this.D=Gt[3]|0,this.E=Gt[4]|0,this.F=Gt[5]|0,this.G=Gt[6]|0,this.H=Gt[7]|0}get(){let{A:t,B:r,C:n,D:o,E:s,F:i,G:c,H:a}=this;return[t,r,n,o,s,i,c,
a]}set(t,r,n,o,s,i,c,a){this.A=t|0,this.B=r|0,this.C=n|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=c|0,this.H=a|0}process(t,r){for(let d=0;d<16;d++,r+=4)te[d]=t.getUint32(
r,!1);for(let d=16;d<64;d++){let u=te[d-15],h=te[d-2],b=ot(u,7)^ot(u,18)^u>>>3,g=ot(h,17)^ot(h,19)^h>>>10;te[d]=g+te[d-7]+b+te[d-16]|0}let{A:n,B:o,C:s,D:i,E:c,F:a,
G:f,H:l}=this;for(let d=0;d<64;d++){let u=ot(c,6)^ot(c,11)^ot(c,25),h=l+u+Qr(c,a,f)+Gs[d]+te[d]|0,g=(ot(n,2)^ot(n,13)^ot(n,22))+Jr(n,o,s)|0;l=f,f=a,a=c,c=i+h|0,
i=s,s=o,o=n,n=h+g|0}n=n+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,c=c+this.E|0,a=a+this.F|0,f=f+this.G|0,l=l+this.H|0,this.set(n,o,s,i,c,a,f,l)}roundClean(){
de(te)}destroy(){this.set(0,0,0,0,0,0,0,0),de(this.buffer)}};var ao=eo(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(e=>BigInt(e))),Ps=ao[0],Vs=ao[1],ee=new Uint32Array(80),ne=new Uint32Array(
80),zn=class extends De{constructor(t=64){super(128,t,16,!1),this.Ah=rt[0]|0,this.Al=rt[1]|0,this.Bh=rt[2]|0,this.Bl=rt[3]|0,this.Ch=rt[4]|0,this.Cl=rt[5]|0,this.
Dh=rt[6]|0,this.Dl=rt[7]|0,this.Eh=rt[8]|0,this.El=rt[9]|0,this.Fh=rt[10]|0,this.Fl=rt[11]|0,this.Gh=rt[12]|0,this.Gl=rt[13]|0,this.Hh=rt[14]|0,this.Hl=rt[15]|0}get(){
let{Ah:t,Al:r,Bh:n,Bl:o,Ch:s,Cl:i,Dh:c,Dl:a,Eh:f,El:l,Fh:d,Fl:u,Gh:h,Gl:b,Hh:g,Hl:y}=this;return[t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,y]}set(t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,y){
this.Ah=t|0,this.Al=r|0,this.Bh=n|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=c|0,this.Dl=a|0,this.Eh=f|0,this.El=l|0,this.Fh=d|0,this.Fl=u|0,this.Gh=h|0,this.
Gl=b|0,this.Hh=g|0,this.Hl=y|0}process(t,r){for(let m=0;m<16;m++,r+=4)ee[m]=t.getUint32(r),ne[m]=t.getUint32(r+=4);for(let m=16;m<80;m++){let E=ee[m-15]|0,S=ne[m-
15]|0,A=he(E,S,1)^he(E,S,8)^Fn(E,S,7),T=be(E,S,1)^be(E,S,8)^Kn(E,S,7),L=ee[m-2]|0,B=ne[m-2]|0,_=he(L,B,19)^Me(L,B,61)^Fn(L,B,6),U=be(L,B,19)^Ce(L,B,61)^Kn(L,B,6),
I=oo(T,U,ne[m-7],ne[m-16]),x=so(I,A,_,ee[m-7],ee[m-16]);ee[m]=x|0,ne[m]=I|0}let{Ah:n,Al:o,Bh:s,Bl:i,Ch:c,Cl:a,Dh:f,Dl:l,Eh:d,El:u,Fh:h,Fl:b,Gh:g,Gl:y,Hh:p,Hl:w}=this;
for(let m=0;m<80;m++){let E=he(d,u,14)^he(d,u,18)^Me(d,u,41),S=be(d,u,14)^be(d,u,18)^Ce(d,u,41),A=d&h^~d&g,T=u&b^~u&y,L=io(w,S,T,Vs[m],ne[m]),B=co(L,p,E,A,Ps[m],
ee[m]),_=L|0,U=he(n,o,28)^Me(n,o,34)^Me(n,o,39),I=be(n,o,28)^Ce(n,o,34)^Ce(n,o,39),x=n&s^n&c^s&c,v=o&i^o&a^i&a;p=g|0,w=y|0,g=h|0,y=b|0,h=d|0,b=u|0,{h:d,l:u}=Ht(
f|0,l|0,B|0,_|0),f=c|0,l=a|0,c=s|0,a=i|0,s=n|0,i=o|0;let N=no(_,I,v);n=ro(N,B,U,x),o=N|0}({h:n,l:o}=Ht(this.Ah|0,this.Al|0,n|0,o|0)),{h:s,l:i}=Ht(this.Bh|0,this.
Bl|0,s|0,i|0),{h:c,l:a}=Ht(this.Ch|0,this.Cl|0,c|0,a|0),{h:f,l}=Ht(this.Dh|0,this.Dl|0,f|0,l|0),{h:d,l:u}=Ht(this.Eh|0,this.El|0,d|0,u|0),{h,l:b}=Ht(this.Fh|0,this.
Fl|0,h|0,b|0),{h:g,l:y}=Ht(this.Gh|0,this.Gl|0,g|0,y|0),{h:p,l:w}=Ht(this.Hh|0,this.Hl|0,p|0,w|0),this.set(n,o,s,i,c,a,f,l,d,u,h,b,g,y,p,w)}roundClean(){de(ee,ne)}destroy(){
de(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var Ze=Vn(()=>new jn);var sn=Vn(()=>new zn);var Xn=BigInt(0),cn=BigInt(1);function pe(e,t=""){if(typeof e!="boolean"){let r=t&&`"${t}"`;throw new Error(r+"expected boolean, got type="+typeof e)}return e}function re(e,t,r=""){let n=kt(
e),o=e?.length,s=t!==void 0;if(!n||s&&o!==t){let i=r&&`"${r}" `,c=s?` of length ${t}`:"",a=n?`length=${o}`:`type=${typeof e}`;throw new Error(i+"expected Uint8A\
rray"+c+", got "+a)}return e}function fo(e){if(typeof e!="string")throw new Error("hex string expected, got "+typeof e);return e===""?Xn:BigInt("0x"+e)}function st(e){return fo(X(e))}function gt(e){
return Y(e),fo(X(Uint8Array.from(e).reverse()))}function W(e,t){return le(e.toString(16).padStart(t*2,"0"))}function Wn(e,t){return W(e,t).reverse()}function z(e,t,r){let n;if(typeof t=="string")try{n=le(t)}catch(s){throw new Error(e+" must be hex string or Uint8Array, cause: "+s)}else if(kt(t))n=Uint8Array.
from(t);else throw new Error(e+" must be hex string or Uint8Array");let o=n.length;if(typeof r=="number"&&o!==r)throw new Error(e+" of length "+r+" expected, go\
t "+o);return n}function K(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}function $n(e){return Uint8Array.from(
e)}var Yn=e=>typeof e=="bigint"&&Xn<=e;function Qn(e,t,r){return Yn(e)&&Yn(t)&&Yn(r)&&t<=e&&e<r}function an(e,t,r,n){if(!Qn(t,r,n))throw new Error("expected valid "+
e+": "+r+" <= n < "+n+", got "+t)}function Pt(e){let t;for(t=0;e>Xn;e>>=cn,t+=1);return t}function uo(e,t){return e>>BigInt(t)&cn}var _t=e=>(cn<<BigInt(e))-cn;function lo(e){return typeof e=="function"&&Number.isSafeInteger(e.outputLen)}function Vt(e,t,r={}){if(!e||typeof e!="object")throw new Error("expected valid op\
tions object");function n(o,s,i){let c=e[o];if(i&&c===void 0)return;let a=typeof c;if(a!==s||c===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${a}`)}Object.entries(t).forEach(([o,s])=>n(o,s,!1)),Object.entries(r).forEach(([o,s])=>n(o,s,!0))}var ve=()=>{throw new Error("not implemented")};function oe(e){
let t=new WeakMap;return(r,...n)=>{let o=t.get(r);if(o!==void 0)return o;let s=e(r,...n);return t.set(r,s),s}}var ht=new Uint8Array,$=(...e)=>V(...e.map(t=>typeof t=="string"?qt(t):t)),Q=(...e)=>Ze($(...e)),me=e=>new DataView(e.buffer,e.byteOffset,e.length);function Se(e){
let t=new Uint8Array(8);return me(t).setBigUint64(0,BigInt(e)),t}function Ot(e){try{return le(e)}catch{return null}}var ho=new Int8Array(128).fill(-1);[..."ABCD\
EFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"].forEach((e,t)=>ho[e.charCodeAt(0)]=t);function bo(e){if(e.length%4!==0)return null;let t=e.length-
(e.endsWith("==")?2:e.endsWith("=")?1:0),r=new Uint8Array(Math.floor(t*3/4));for(let n=0,o=0,s=0,i=0;n<t;n++){let c=ho[e.charCodeAt(n)]??-1;if(c<0)return null;s=
s<<6|c,(i+=6)>=8&&(r[o++]=s>>(i-=8))}return r}var Fs=16<<20,mo=65536,tr=0,po=1,Ks=2,js=4,zs=5,Ys=244,Xs=245,go=246,Ws=32,Jn=class{at=0;constructor(t,r){this.data=t,this.step=r}need(t,r){t||D(!1,this.step,`C\
BOR at byte ${this.at}: ${r}`)}accept(t){return this.data[this.at]!==t?!1:(this.at++,!0)}skip(t){this.need(t<=this.data.length-this.at,"cut short"),this.at+=Number(
t)}head(t){this.skip(1);let r=this.data[this.at-1],n=r&31;if(this.need(r>>5===t&&n<28,"wrong type"),n<24)return n;let o=1<<n-24;this.skip(o);let s=0n;for(let i=this.
at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer than needed"),o===8?s:Number(s)}elements(t){let r=this.
accept(go)?0:this.head(js);return this.need(r<=t,"too many elements"),Number(r)}};function _e(e,t,r){let n=new Jn(t,r);n.need(t.length<=Fs,"more than 16 MiB");let o=e(
n);return n.need(n.at===t.length,"bytes are left over"),o}var se=e=>BigInt(e.head(tr)),fn=e=>t=>{let r=t.head(tr);return t.need(r<2**e,"a number is too large"),
Number(r)};function yo(e){return e.accept(Xs)?!0:(e.need(e.accept(Ys),"wrong type"),!1)}function pt(e){if(e.accept(go))return ht;let t=e.head(Ks),r=e.at;return e.
skip(t),e.data.subarray(r,e.at)}function mt(e){let t=pt(e);return e.need(t.length===32,"a hash does not have 32 bytes"),t}function xo(e){let t=mt(e);return e.need(
t.some(Boolean),"a hash is zero and not left out"),t}var Oe=(e,t=mo)=>r=>{let n=[];for(let o=r.elements(t);o>0;o--)n.push(e(r));return n};function wo(e){for(let t=e.
elements(mo);t>0;t--)e.need(e.head(e.data[e.at]>>5===po?po:tr)<2**63,"a number is too large")}var $s=e=>!e||typeof e=="object"&&"length"in e&&e.length===0;function Ft(e,t={}){
let r=Object.entries(e);return n=>{let o=n.at,s={},i=Number(n.head(zs));return r.forEach(([c,a],f)=>{i>0&&n.accept(f)?(i--,s[c]=a(n),c in t&&n.need(!$s(s[c]),`${c}\
 is empty and not left out`)):(c in t||n.need(!1,`${c} is missing`),s[c]=t[c])}),n.need(i===0,n.data[n.at]===Ws?"a later format, which needs a newer checker":"u\
nknown key"),s.encoded=n.data.subarray(o,n.at),s}}var hn=4096,bn=Ft({version:fn(16),cluster:mt,era:se,height:se,previous:mt,time:se,accepted:wo,root:mt,values:se,roster:mt,next:xo,last:yo},{next:ht,last:!1}),pn=e=>$(
"abad/block/v1",Q(e.encoded)),mn=({digest:e,skip:t})=>t.length===0?e:Q(e,t),Bo=e=>Q(Uint8Array.of(0),e),er=(e,t)=>Q(Uint8Array.of(1),e,t),Eo=e=>2**(31-Math.clz32(
e-1));function dn(e){if(e.length===1)return Bo(e[0]);let t=Eo(e.length);return er(dn(e.slice(0,t)),dn(e.slice(t)))}function ln(e,t,r,n){if(r===1)return n.length===
0?Bo(e):null;if(n.length===0)return null;let o=Eo(r),s=n[n.length-1],i=n.slice(0,-1),c=t<o?ln(e,t,o,i):ln(e,t-o,r-o,i);return c&&(t<o?er(c,s):er(s,c))}var ft=BigInt(0),tt=BigInt(1),ge=BigInt(2),So=BigInt(3),_o=BigInt(4),Oo=BigInt(5),Qs=BigInt(7),Ao=BigInt(8),Js=BigInt(9),Io=BigInt(16);function j(e,t){let r=e%t;
return r>=ft?r:t+r}function At(e,t,r){let n=e;for(;t-- >ft;)n*=n,n%=r;return n}function vo(e,t){if(e===ft)throw new Error("invert: expected non-zero number");if(t<=ft)throw new Error(
"invert: expected positive modulus, got "+t);let r=j(e,t),n=t,o=ft,s=tt,i=tt,c=ft;for(;r!==ft;){let f=n/r,l=n%r,d=o-i*f,u=s-c*f;n=r,r=l,o=i,s=c,i=d,c=u}if(n!==tt)
throw new Error("invert: does not exist");return j(o,t)}function nr(e,t,r){if(!e.eql(e.sqr(t),r))throw new Error("Cannot find square root")}function To(e,t){let r=(e.
ORDER+tt)/_o,n=e.pow(t,r);return nr(e,n,t),n}function ti(e,t){let r=(e.ORDER-Oo)/Ao,n=e.mul(t,ge),o=e.pow(n,r),s=e.mul(t,o),i=e.mul(e.mul(s,ge),o),c=e.mul(s,e.sub(
i,e.ONE));return nr(e,c,t),c}function ei(e){let t=ut(e),r=No(e),n=r(t,t.neg(t.ONE)),o=r(t,n),s=r(t,t.neg(n)),i=(e+Qs)/Io;return(c,a)=>{let f=c.pow(a,i),l=c.mul(
f,n),d=c.mul(f,o),u=c.mul(f,s),h=c.eql(c.sqr(l),a),b=c.eql(c.sqr(d),a);f=c.cmov(f,l,h),l=c.cmov(u,d,b);let g=c.eql(c.sqr(l),a),y=c.cmov(f,l,g);return nr(c,y,a),
y}}function No(e){if(e<So)throw new Error("sqrt is not defined for small field");let t=e-tt,r=0;for(;t%ge===ft;)t/=ge,r++;let n=ge,o=ut(e);for(;Ge(o,n)===1;)if(n++>
1e3)throw new Error("Cannot find square root: probably non-prime P");if(r===1)return To;let s=o.pow(n,t),i=(t+tt)/ge;return function(a,f){if(a.is0(f))return f;if(Ge(
a,f)!==1)throw new Error("Cannot find square root");let l=r,d=a.mul(a.ONE,s),u=a.pow(f,t),h=a.pow(f,i);for(;!a.eql(u,a.ONE);){if(a.is0(u))return a.ZERO;let b=1,
g=a.sqr(u);for(;!a.eql(g,a.ONE);)if(b++,g=a.sqr(g),b===l)throw new Error("Cannot find square root");let y=tt<<BigInt(l-b-1),p=a.pow(d,y);l=b,d=a.sqr(p),u=a.mul(
u,d),h=a.mul(h,p)}return h}}function ni(e){return e%_o===So?To:e%Ao===Oo?ti:e%Io===Js?ei(e):No(e)}var Kt=(e,t)=>(j(e,t)&tt)===tt,ri=["create","isValid","is0","n\
eg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function gn(e){let t={ORDER:"bigint",MASK:"bigint",BYTES:"number",BITS:"\
number"},r=ri.reduce((n,o)=>(n[o]="function",n),t);return Vt(e,r),e}function Pe(e,t,r){if(r<ft)throw new Error("invalid exponent, negatives unsupported");if(r===
ft)return e.ONE;if(r===tt)return t;let n=e.ONE,o=t;for(;r>ft;)r&tt&&(n=e.mul(n,o)),o=e.sqr(o),r>>=tt;return n}function yt(e,t,r=!1){let n=new Array(t.length).fill(
r?e.ZERO:void 0),o=t.reduce((i,c,a)=>e.is0(c)?i:(n[a]=i,e.mul(i,c)),e.ONE),s=e.inv(o);return t.reduceRight((i,c,a)=>e.is0(c)?i:(n[a]=e.mul(i,n[a]),e.mul(i,c)),s),
n}function Ge(e,t){let r=(e.ORDER-tt)/ge,n=e.pow(t,r),o=e.eql(n,e.ONE),s=e.eql(n,e.ZERO),i=e.eql(n,e.neg(e.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function rr(e,t){t!==void 0&&Zn(t);let r=t!==void 0?t:e.toString(2).length,n=Math.ceil(r/8);return{nBitLength:r,nByteLength:n}}function ut(e,t,r=!1,n={}){if(e<=
ft)throw new Error("invalid field: expected ORDER > 0, got "+e);let o,s,i=!1,c;if(typeof t=="object"&&t!=null){if(n.sqrt||r)throw new Error("cannot specify opts\
 in two arguments");let u=t;u.BITS&&(o=u.BITS),u.sqrt&&(s=u.sqrt),typeof u.isLE=="boolean"&&(r=u.isLE),typeof u.modFromBytes=="boolean"&&(i=u.modFromBytes),c=u.
allowedLengths}else typeof t=="number"&&(o=t),n.sqrt&&(s=n.sqrt);let{nBitLength:a,nByteLength:f}=rr(e,o);if(f>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,d=Object.freeze({ORDER:e,isLE:r,BITS:a,BYTES:f,MASK:_t(a),ZERO:ft,ONE:tt,allowedLengths:c,create:u=>j(u,e),isValid:u=>{if(typeof u!="\
bigint")throw new Error("invalid field element: expected bigint, got "+typeof u);return ft<=u&&u<e},is0:u=>u===ft,isValidNot0:u=>!d.is0(u)&&d.isValid(u),isOdd:u=>(u&
tt)===tt,neg:u=>j(-u,e),eql:(u,h)=>u===h,sqr:u=>j(u*u,e),add:(u,h)=>j(u+h,e),sub:(u,h)=>j(u-h,e),mul:(u,h)=>j(u*h,e),pow:(u,h)=>Pe(d,u,h),div:(u,h)=>j(u*vo(h,e),
e),sqrN:u=>u*u,addN:(u,h)=>u+h,subN:(u,h)=>u-h,mulN:(u,h)=>u*h,inv:u=>vo(u,e),sqrt:s||(u=>(l||(l=ni(e)),l(d,u))),toBytes:u=>r?Wn(u,f):W(u,f),fromBytes:(u,h=!0)=>{
if(c){if(!c.includes(u.length)||u.length>f)throw new Error("Field.fromBytes: expected "+c+" bytes, got "+u.length);let g=new Uint8Array(f);g.set(u,r?0:g.length-
u.length),u=g}if(u.length!==f)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+u.length);let b=r?gt(u):st(u);if(i&&(b=j(b,e)),!h&&!d.isValid(b))throw new Error(
"invalid field element: outside of range 0..ORDER");return b},invertBatch:u=>yt(d,u),cmov:(u,h,b)=>b?h:u});return Object.freeze(d)}function Lo(e){if(typeof e!="bigint")throw new Error("field order must be bigint");let t=e.toString(2).length;return Math.ceil(t/8)}function yn(e){let t=Lo(e);return t+
Math.ceil(t/2)}function or(e,t,r=!1){let n=e.length,o=Lo(t),s=yn(t);if(n<16||n<s||n>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+n);let i=r?gt(
e):st(e),c=j(i,t-tt)+tt;return r?Wn(c,o):W(c,o)}var Ae=BigInt(0),ye=BigInt(1);function Ve(e,t){let r=t.negate();return e?r:t}function xt(e,t){let r=yt(e.Fp,t.map(n=>n.Z));return t.map((n,o)=>e.fromAffine(n.toAffine(
r[o])))}function qo(e,t){if(!Number.isSafeInteger(e)||e<=0||e>t)throw new Error("invalid window size, expected [1.."+t+"], got W="+e)}function sr(e,t){qo(e,t);let r=Math.
ceil(t/e)+1,n=2**(e-1),o=2**e,s=_t(e),i=BigInt(e);return{windows:r,windowSize:n,mask:s,maxNumber:o,shiftBy:i}}function Ro(e,t,r){let{windowSize:n,mask:o,maxNumber:s,
shiftBy:i}=r,c=Number(e&o),a=e>>i;c>n&&(c-=s,a+=ye);let f=t*n,l=f+Math.abs(c)-1,d=c===0,u=c<0,h=t%2!==0;return{nextN:a,offset:l,isZero:d,isNeg:u,isNegF:h,offsetF:f}}
function si(e,t){if(!Array.isArray(e))throw new Error("array expected");e.forEach((r,n)=>{if(!(r instanceof t))throw new Error("invalid point at index "+n)})}function ii(e,t){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,n)=>{if(!t.isValid(r))throw new Error("invalid scalar at index "+n)})}var ir=new WeakMap,
Ho=new WeakMap;function cr(e){return Ho.get(e)||1}function Uo(e){if(e!==Ae)throw new Error("invalid wNAF")}var Ie=class{constructor(t,r){this.BASE=t.BASE,this.ZERO=
t.ZERO,this.Fn=t.Fn,this.bits=r}_unsafeLadder(t,r,n=this.ZERO){let o=t;for(;r>Ae;)r&ye&&(n=n.add(o)),o=o.double(),r>>=ye;return n}precomputeWindow(t,r){let{windows:n,
windowSize:o}=sr(r,this.bits),s=[],i=t,c=i;for(let a=0;a<n;a++){c=i,s.push(c);for(let f=1;f<o;f++)c=c.add(i),s.push(c);i=c.double()}return s}wNAF(t,r,n){if(!this.
Fn.isValid(n))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=sr(t,this.bits);for(let c=0;c<i.windows;c++){let{nextN:a,offset:f,isZero:l,isNeg:d,
isNegF:u,offsetF:h}=Ro(n,c,i);n=a,l?s=s.add(Ve(u,r[h])):o=o.add(Ve(d,r[f]))}return Uo(n),{p:o,f:s}}wNAFUnsafe(t,r,n,o=this.ZERO){let s=sr(t,this.bits);for(let i=0;i<
s.windows&&n!==Ae;i++){let{nextN:c,offset:a,isZero:f,isNeg:l}=Ro(n,i,s);if(n=c,!f){let d=r[a];o=o.add(l?d.negate():d)}}return Uo(n),o}getPrecomputes(t,r,n){let o=ir.
get(r);return o||(o=this.precomputeWindow(r,t),t!==1&&(typeof n=="function"&&(o=n(o)),ir.set(r,o))),o}cached(t,r,n){let o=cr(t);return this.wNAF(o,this.getPrecomputes(
o,t,n),r)}unsafe(t,r,n,o){let s=cr(t);return s===1?this._unsafeLadder(t,r,o):this.wNAFUnsafe(s,this.getPrecomputes(s,t,n),r,o)}createCache(t,r){qo(r,this.bits),
Ho.set(t,r),ir.delete(t)}hasCache(t){return cr(t)!==1}};function Do(e,t,r,n){let o=t,s=e.ZERO,i=e.ZERO;for(;r>Ae||n>Ae;)r&ye&&(s=s.add(o)),n&ye&&(i=i.add(o)),o=
o.double(),r>>=ye,n>>=ye;return{p1:s,p2:i}}function Te(e,t,r,n){si(r,e),ii(n,t);let o=r.length,s=n.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=e.ZERO,c=Pt(BigInt(o)),a=1;c>12?a=c-3:c>4?a=c-2:c>0&&(a=2);let f=_t(a),l=new Array(Number(f)+1).fill(i),d=Math.floor((t.BITS-1)/
a)*a,u=i;for(let h=d;h>=0;h-=a){l.fill(i);for(let g=0;g<s;g++){let y=n[g],p=Number(y>>BigInt(h)&f);l[p]=l[p].add(r[g])}let b=i;for(let g=l.length-1,y=i;g>0;g--)
y=y.add(l[g]),b=b.add(y);if(u=u.add(b),h!==0)for(let g=0;g<a;g++)u=u.double()}return u}function ko(e,t,r){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return gn(t),t}else return ut(e,{isLE:r})}function xn(e,t,r={},n){
if(n===void 0&&(n=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);for(let a of["p","n","h"]){let f=t[a];if(!(typeof f==
"bigint"&&f>Ae))throw new Error(`CURVE.${a} must be positive bigint`)}let o=ko(t.p,r.Fp,n),s=ko(t.n,r.Fn,n),c=["Gx","Gy","a",e==="weierstrass"?"b":"d"];for(let a of c)
if(!o.isValid(t[a]))throw new Error(`CURVE.${a} must be valid field element of CURVE.Fp`);return t=Object.freeze(Object.assign({},t)),{CURVE:t,Fp:o,Fn:s}}var ci=st;function ie(e,t){if(Fe(e),Fe(t),e<0||e>=1<<8*t)throw new Error("invalid I2OSP input: "+e);let r=Array.from({length:t}).fill(0);for(let n=t-1;n>=0;n--)
r[n]=e&255,e>>>=8;return new Uint8Array(r)}function ai(e,t){let r=new Uint8Array(e.length);for(let n=0;n<e.length;n++)r[n]=e[n]^t[n];return r}function Fe(e){if(!Number.
isSafeInteger(e))throw new Error("number expected")}function Mo(e){if(!kt(e)&&typeof e!="string")throw new Error("DST must be Uint8Array or string");return typeof e==
"string"?qt(e):e}function fi(e,t,r,n){Y(e),Fe(r),t=Mo(t),t.length>255&&(t=n(V(qt("H2C-OVERSIZE-DST-"),t)));let{outputLen:o,blockLen:s}=n,i=Math.ceil(r/o);if(r>65535||
i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let c=V(t,ie(t.length,1)),a=ie(0,s),f=ie(r,2),l=new Array(i),d=n(V(a,e,f,ie(0,1),c));l[0]=n(V(d,
ie(1,1),c));for(let h=1;h<=i;h++){let b=[ai(d,l[h-1]),ie(h+1,1),c];l[h]=n(V(...b))}return V(...l).slice(0,r)}function ui(e,t,r,n,o){if(Y(e),Fe(r),t=Mo(t),t.length>
255){let s=Math.ceil(2*n/8);t=o.create({dkLen:s}).update(qt("H2C-OVERSIZE-DST-")).update(t).digest()}if(r>65535||t.length>255)throw new Error("expand_message_xo\
f: invalid lenInBytes");return o.create({dkLen:r}).update(e).update(ie(r,2)).update(t).update(ie(t.length,1)).digest()}function ar(e,t,r){Vt(r,{p:"bigint",m:"nu\
mber",k:"number",hash:"function"});let{p:n,k:o,m:s,hash:i,expand:c,DST:a}=r;if(!lo(r.hash))throw new Error("expected valid hash");Y(e),Fe(t);let f=n.toString(2).
length,l=Math.ceil((f+o)/8),d=t*s*l,u;if(c==="xmd")u=fi(e,a,d,i);else if(c==="xof")u=ui(e,a,d,o,i);else if(c==="_internal_pass")u=e;else throw new Error('expand\
 must be "xmd" or "xof"');let h=new Array(t);for(let b=0;b<t;b++){let g=new Array(s);for(let y=0;y<s;y++){let p=l*(y+b*s),w=u.subarray(p,p+l);g[y]=j(ci(w),n)}h[b]=
g}return h}function fr(e,t){let r=t.map(n=>Array.from(n).reverse());return(n,o)=>{let[s,i,c,a]=r.map(d=>d.reduce((u,h)=>e.add(e.mul(u,n),h))),[f,l]=yt(e,[i,a],!0);
return n=e.mul(s,f),o=e.mul(o,e.mul(c,l)),{x:n,y:o}}}var di=qt("HashToScalar-");function ur(e,t,r){if(typeof t!="function")throw new Error("mapToCurve() must be\
 defined");function n(s){return e.fromAffine(t(s))}function o(s){let i=s.clearCofactor();return i.equals(e.ZERO)?e.ZERO:(i.assertValidity(),i)}return{defaults:r,
hashToCurve(s,i){let c=Object.assign({},r,i),a=ar(s,2,c),f=n(a[0]),l=n(a[1]);return o(f.add(l))},encodeToCurve(s,i){let c=r.encodeDST?{DST:r.encodeDST}:{},a=Object.
assign({},r,c,i),f=ar(s,1,a),l=n(f[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(n(s))},hashToScalar(s,i){let c=e.Fn.ORDER,a=Object.assign({},r,{p:c,m:1,DST:di},i);return ar(s,1,
a)[0][0]}}}var Co=(e,t)=>(e+(e>=0?t:-t)/jt)/t;function li(e,t,r){let[[n,o],[s,i]]=t,c=Co(i*e,r),a=Co(-o*e,r),f=e-c*n-a*s,l=-c*o-a*i,d=f<xe,u=l<xe;d&&(f=-f),u&&(l=-l);let h=_t(
Math.ceil(Pt(r)/2))+dt;if(f<xe||f>=h||l<xe||l>=h)throw new Error("splitScalar (endomorphism): failed, k="+e);return{k1neg:d,k1:f,k2neg:u,k2:l}}var xe=BigInt(0),dt=BigInt(1),jt=BigInt(2),Ne=BigInt(3),dr=BigInt(4);function Ke(e,t){let{BYTES:r}=e,n;if(typeof t=="bigint")n=t;else{let o=z("private key",t);try{
n=e.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${r}, got ${typeof t}`)}}if(!e.isValidNot0(n))throw new Error("invalid privat\
e key: out of range [1..N-1]");return n}function hi(e,t={}){let r=xn("weierstrass",e,t),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i,n:c}=s;Vt(t,{},{allowInfinityPoint:"boolean",
clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:a}=t;if(a&&(!n.is0(s.
a)||typeof a.beta!="bigint"||!Array.isArray(a.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let f=mi(n,o);function l(){
if(!n.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function d(I,x,v){let{x:N,y:H}=x.toAffine(),Z=n.toBytes(N);if(pe(v,"is\
Compressed"),v){l();let O=!n.isOdd(H);return V(bi(O),Z)}else return V(Uint8Array.of(4),Z,n.toBytes(H))}function u(I){re(I,void 0,"Point");let{publicKey:x,publicKeyUncompressed:v}=f,
N=I.length,H=I[0],Z=I.subarray(1);if(N===x&&(H===2||H===3)){let O=n.fromBytes(Z);if(!n.isValid(O))throw new Error("bad point: is not on curve, wrong x");let R=g(
O),k;try{k=n.sqrt(R)}catch(nt){let J=nt instanceof Error?": "+nt.message:"";throw new Error("bad point: is not on curve, sqrt error"+J)}l();let M=n.isOdd(k);return(H&
1)===1!==M&&(k=n.neg(k)),{x:O,y:k}}else if(N===v&&H===4){let O=n.BYTES,R=n.fromBytes(Z.subarray(0,O)),k=n.fromBytes(Z.subarray(O,O*2));if(!y(R,k))throw new Error(
"bad point: is not on curve");return{x:R,y:k}}else throw new Error(`bad point: got length ${N}, expected compressed=${x} or uncompressed=${v}`)}let h=t.toBytes||
d,b=t.fromBytes||u;function g(I){let x=n.sqr(I),v=n.mul(x,I);return n.add(n.add(v,n.mul(I,s.a)),s.b)}function y(I,x){let v=n.sqr(x),N=g(I);return n.eql(v,N)}if(!y(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let p=n.mul(n.pow(s.a,Ne),dr),w=n.mul(n.sqr(s.b),BigInt(27));if(n.is0(n.add(p,w)))throw new Error(
"bad curve params: a or b");function m(I,x,v=!1){if(!n.isValid(x)||v&&n.is0(x))throw new Error(`bad point coordinate ${I}`);return x}function E(I){if(!(I instanceof
B))throw new Error("ProjectivePoint expected")}function S(I){if(!a||!a.basises)throw new Error("no endo");return li(I,a.basises,o.ORDER)}let A=oe((I,x)=>{let{X:v,
Y:N,Z:H}=I;if(n.eql(H,n.ONE))return{x:v,y:N};let Z=I.is0();x==null&&(x=Z?n.ONE:n.inv(H));let O=n.mul(v,x),R=n.mul(N,x),k=n.mul(H,x);if(Z)return{x:n.ZERO,y:n.ZERO};
if(!n.eql(k,n.ONE))throw new Error("invZ was invalid");return{x:O,y:R}}),T=oe(I=>{if(I.is0()){if(t.allowInfinityPoint&&!n.is0(I.Y))return;throw new Error("bad p\
oint: ZERO")}let{x,y:v}=I.toAffine();if(!n.isValid(x)||!n.isValid(v))throw new Error("bad point: x or y not field elements");if(!y(x,v))throw new Error("bad poi\
nt: equation left != right");if(!I.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function L(I,x,v,N,H){return v=new B(n.mul(
v.X,I),v.Y,v.Z),x=Ve(N,x),v=Ve(H,v),x.add(v)}class B{constructor(x,v,N){this.X=m("x",x),this.Y=m("y",v,!0),this.Z=m("z",N),Object.freeze(this)}static CURVE(){return s}static fromAffine(x){
let{x:v,y:N}=x||{};if(!x||!n.isValid(v)||!n.isValid(N))throw new Error("invalid affine point");if(x instanceof B)throw new Error("projective point not allowed");
return n.is0(v)&&n.is0(N)?B.ZERO:new B(v,N,n.ONE)}static fromBytes(x){let v=B.fromAffine(b(re(x,void 0,"point")));return v.assertValidity(),v}static fromHex(x){
return B.fromBytes(z("pointHex",x))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(x=8,v=!0){return U.createCache(this,x),v||this.
multiply(Ne),this}assertValidity(){T(this)}hasEvenY(){let{y:x}=this.toAffine();if(!n.isOdd)throw new Error("Field doesn't support isOdd");return!n.isOdd(x)}equals(x){
E(x);let{X:v,Y:N,Z:H}=this,{X:Z,Y:O,Z:R}=x,k=n.eql(n.mul(v,R),n.mul(Z,H)),M=n.eql(n.mul(N,R),n.mul(O,H));return k&&M}negate(){return new B(this.X,n.neg(this.Y),
this.Z)}double(){let{a:x,b:v}=s,N=n.mul(v,Ne),{X:H,Y:Z,Z:O}=this,R=n.ZERO,k=n.ZERO,M=n.ZERO,C=n.mul(H,H),nt=n.mul(Z,Z),J=n.mul(O,O),F=n.mul(H,Z);return F=n.add(
F,F),M=n.mul(H,O),M=n.add(M,M),R=n.mul(x,M),k=n.mul(N,J),k=n.add(R,k),R=n.sub(nt,k),k=n.add(nt,k),k=n.mul(R,k),R=n.mul(F,R),M=n.mul(N,M),J=n.mul(x,J),F=n.sub(C,
J),F=n.mul(x,F),F=n.add(F,M),M=n.add(C,C),C=n.add(M,C),C=n.add(C,J),C=n.mul(C,F),k=n.add(k,C),J=n.mul(Z,O),J=n.add(J,J),C=n.mul(J,F),R=n.sub(R,C),M=n.mul(J,nt),
M=n.add(M,M),M=n.add(M,M),new B(R,k,M)}add(x){E(x);let{X:v,Y:N,Z:H}=this,{X:Z,Y:O,Z:R}=x,k=n.ZERO,M=n.ZERO,C=n.ZERO,nt=s.a,J=n.mul(s.b,Ne),F=n.mul(v,Z),vt=n.mul(
N,O),St=n.mul(H,R),Ee=n.add(v,N),at=n.add(Z,O);Ee=n.mul(Ee,at),at=n.add(F,vt),Ee=n.sub(Ee,at),at=n.add(v,H);let Rt=n.add(Z,R);return at=n.mul(at,Rt),Rt=n.add(F,
St),at=n.sub(at,Rt),Rt=n.add(N,H),k=n.add(O,R),Rt=n.mul(Rt,k),k=n.add(vt,St),Rt=n.sub(Rt,k),C=n.mul(nt,at),k=n.mul(J,St),C=n.add(k,C),k=n.sub(vt,C),C=n.add(vt,C),
M=n.mul(k,C),vt=n.add(F,F),vt=n.add(vt,F),St=n.mul(nt,St),at=n.mul(J,at),vt=n.add(vt,St),St=n.sub(F,St),St=n.mul(nt,St),at=n.add(at,St),F=n.mul(vt,at),M=n.add(M,
F),F=n.mul(Rt,at),k=n.mul(Ee,k),k=n.sub(k,F),F=n.mul(Ee,vt),C=n.mul(Rt,C),C=n.add(C,F),new B(k,M,C)}subtract(x){return this.add(x.negate())}is0(){return this.equals(
B.ZERO)}multiply(x){let{endo:v}=t;if(!o.isValidNot0(x))throw new Error("invalid scalar: out of range");let N,H,Z=O=>U.cached(this,O,R=>xt(B,R));if(v){let{k1neg:O,
k1:R,k2neg:k,k2:M}=S(x),{p:C,f:nt}=Z(R),{p:J,f:F}=Z(M);H=nt.add(F),N=L(v.beta,C,J,O,k)}else{let{p:O,f:R}=Z(x);N=O,H=R}return xt(B,[N,H])[0]}multiplyUnsafe(x){let{
endo:v}=t,N=this;if(!o.isValid(x))throw new Error("invalid scalar: out of range");if(x===xe||N.is0())return B.ZERO;if(x===dt)return N;if(U.hasCache(this))return this.
multiply(x);if(v){let{k1neg:H,k1:Z,k2neg:O,k2:R}=S(x),{p1:k,p2:M}=Do(B,N,Z,R);return L(v.beta,k,M,H,O)}else return U.unsafe(N,x)}multiplyAndAddUnsafe(x,v,N){let H=this.
multiplyUnsafe(v).add(x.multiplyUnsafe(N));return H.is0()?void 0:H}toAffine(x){return A(this,x)}isTorsionFree(){let{isTorsionFree:x}=t;return i===dt?!0:x?x(B,this):
U.unsafe(this,c).is0()}clearCofactor(){let{clearCofactor:x}=t;return i===dt?this:x?x(B,this):this.multiplyUnsafe(i)}isSmallOrder(){return this.multiplyUnsafe(i).
is0()}toBytes(x=!0){return pe(x,"isCompressed"),this.assertValidity(),h(B,this,x)}toHex(x=!0){return X(this.toBytes(x))}toString(){return`<Point ${this.is0()?"Z\
ERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.Z}toRawBytes(x=!0){return this.toBytes(x)}_setWindowSize(x){this.precompute(
x)}static normalizeZ(x){return xt(B,x)}static msm(x,v){return Te(B,o,x,v)}static fromPrivateKey(x){return B.BASE.multiply(Ke(o,x))}}B.BASE=new B(s.Gx,s.Gy,n.ONE),
B.ZERO=new B(n.ZERO,n.ONE,n.ZERO),B.Fp=n,B.Fn=o;let _=o.BITS,U=new Ie(B,t.endo?Math.ceil(_/2):_);return B.BASE.precompute(8),B}function bi(e){return Uint8Array.
of(e?2:3)}function pi(e,t){let r=e.ORDER,n=xe;for(let b=r-dt;b%jt===xe;b/=jt)n+=dt;let o=n,s=jt<<o-dt-dt,i=s*jt,c=(r-dt)/i,a=(c-dt)/jt,f=i-dt,l=s,d=e.pow(t,c),u=e.
pow(t,(c+dt)/jt),h=(b,g)=>{let y=d,p=e.pow(g,f),w=e.sqr(p);w=e.mul(w,g);let m=e.mul(b,w);m=e.pow(m,a),m=e.mul(m,p),p=e.mul(m,g),w=e.mul(m,b);let E=e.mul(w,p);m=
e.pow(E,l);let S=e.eql(m,e.ONE);p=e.mul(w,u),m=e.mul(E,y),w=e.cmov(p,w,S),E=e.cmov(m,E,S);for(let A=o;A>dt;A--){let T=A-jt;T=jt<<T-dt;let L=e.pow(E,T),B=e.eql(L,
e.ONE);p=e.mul(w,y),y=e.mul(y,y),L=e.mul(E,y),w=e.cmov(p,w,B),E=e.cmov(L,E,B)}return{isValid:S,value:w}};if(e.ORDER%dr===Ne){let b=(e.ORDER-Ne)/dr,g=e.sqrt(e.neg(
t));h=(y,p)=>{let w=e.sqr(p),m=e.mul(y,p);w=e.mul(w,m);let E=e.pow(w,b);E=e.mul(E,m);let S=e.mul(E,g),A=e.mul(e.sqr(E),p),T=e.eql(A,y),L=e.cmov(S,E,T);return{isValid:T,
value:L}}}return h}function lr(e,t){gn(e);let{A:r,B:n,Z:o}=t;if(!e.isValid(r)||!e.isValid(n)||!e.isValid(o))throw new Error("mapToCurveSimpleSWU: invalid opts");
let s=pi(e,o);if(!e.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let c,a,f,l,d,u,h,b;c=e.sqr(i),c=e.mul(c,o),a=e.sqr(c),a=e.add(a,c),f=e.add(
a,e.ONE),f=e.mul(f,n),l=e.cmov(o,e.neg(a),!e.eql(a,e.ZERO)),l=e.mul(l,r),a=e.sqr(f),u=e.sqr(l),d=e.mul(u,r),a=e.add(a,d),a=e.mul(a,f),u=e.mul(u,l),d=e.mul(u,n),
a=e.add(a,d),h=e.mul(c,f);let{isValid:g,value:y}=s(a,u);b=e.mul(c,i),b=e.mul(b,y),h=e.cmov(h,f,g),b=e.cmov(b,y,g);let p=e.isOdd(i)===e.isOdd(b);b=e.cmov(e.neg(b),
b,p);let w=yt(e,[l],!0)[0];return h=e.mul(h,w),{x:h,y:b}}}function mi(e,t){return{secretKey:t.BYTES,publicKey:1+e.BYTES,publicKeyUncompressed:1+2*e.BYTES,publicKeyHasPrefix:!0,
signature:2*t.BYTES}}function hr(e){let{CURVE:t,curveOpts:r}=gi(e),n=hi(t,r);return xi(e,n)}function gi(e){let t={a:e.a,b:e.b,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=e.allowedPrivateKeyLengths?
Array.from(new Set(e.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=ut(t.n,{BITS:e.nBitLength,allowedLengths:n,modFromBytes:e.wrapPrivateKey}),s={Fp:r,
Fn:o,allowInfinityPoint:e.allowInfinityPoint,endo:e.endo,isTorsionFree:e.isTorsionFree,clearCofactor:e.clearCofactor,fromBytes:e.fromBytes,toBytes:e.toBytes};return{
CURVE:t,curveOpts:s}}function yi(e,t,r){function n(o){let s=e.sqr(o),i=e.mul(s,o);return e.add(e.add(i,e.mul(o,t)),r)}return n}function xi(e,t){let{Fp:r,Fn:n}=t;function o(i){return Qn(
i,dt,n.ORDER)}let s=yi(r,e.a,e.b);return Object.assign({},{CURVE:e,Point:t,ProjectivePoint:t,normPrivateKeyToScalar:i=>Ke(n,i),weierstrassEquation:s,isWithinCurveOrder:o})}var wi=BigInt(0),wn=BigInt(1),Zo=BigInt(2),Le=BigInt(3);function Bi(e){let t=[];for(;e>wn;e>>=wn)(e&wn)===wi?t.unshift(0):(e&Le)===Le?(t.unshift(-1),e+=wn):t.unshift(
1);return t}function br(e){if(!Array.isArray(e)||e.length===0)throw new Error("expected non-empty array")}function Ei(e,t,r,n){let{Fp2:o,Fp12:s}=e,{twistType:i,
ateLoopSize:c,xNegative:a,postPrecompute:f}=n,l;if(i==="multiplicative")l=(m,E,S,A,T,L)=>s.mul014(A,m,o.mul(E,T),o.mul(S,L));else if(i==="divisive")l=(m,E,S,A,T,L)=>s.
mul034(A,o.mul(S,L),o.mul(E,T),m);else throw new Error("bls: unknown twist type");let d=o.div(o.ONE,o.mul(o.ONE,Zo));function u(m,E,S,A){let T=o.sqr(S),L=o.sqr(
A),B=o.mulByB(o.mul(L,Le)),_=o.mul(B,Le),U=o.sub(o.sub(o.sqr(o.add(S,A)),L),T),I=o.sub(B,T),x=o.mul(o.sqr(E),Le),v=o.neg(U);return m.push([I,x,v]),E=o.mul(o.mul(
o.mul(o.sub(T,_),E),S),d),S=o.sub(o.sqr(o.mul(o.add(T,_),d)),o.mul(o.sqr(B),Le)),A=o.mul(T,U),{Rx:E,Ry:S,Rz:A}}function h(m,E,S,A,T,L){let B=o.sub(S,o.mul(L,A)),
_=o.sub(E,o.mul(T,A)),U=o.sub(o.mul(B,T),o.mul(_,L)),I=o.neg(B),x=_;m.push([U,I,x]);let v=o.sqr(_),N=o.mul(v,_),H=o.mul(v,E),Z=o.add(o.sub(N,o.mul(H,Zo)),o.mul(
o.sqr(B),A));return E=o.mul(_,Z),S=o.sub(o.mul(o.sub(H,Z),B),o.mul(N,S)),A=o.mul(A,N),{Rx:E,Ry:S,Rz:A}}let b=Bi(c),g=oe(m=>{let E=m,{x:S,y:A}=E.toAffine(),T=S,L=A,
B=o.neg(A),_=T,U=L,I=o.ONE,x=[];for(let v of b){let N=[];({Rx:_,Ry:U,Rz:I}=u(N,_,U,I)),v&&({Rx:_,Ry:U,Rz:I}=h(N,_,U,I,T,v===-1?B:L)),x.push(N)}if(f){let v=x[x.length-
1];f(_,U,I,T,L,h.bind(null,v))}return x});function y(m,E=!1){let S=s.ONE;if(m.length){let A=m[0][0].length;for(let T=0;T<A;T++){S=s.sqr(S);for(let[L,B,_]of m)for(let[
U,I,x]of L[T])S=l(U,I,x,S,B,_)}}return a&&(S=s.conjugate(S)),E?s.finalExponentiate(S):S}function p(m,E=!0){let S=[];xt(t,m.map(({g1:A})=>A)),xt(r,m.map(({g2:A})=>A));
for(let{g1:A,g2:T}of m){if(A.is0()||T.is0())throw new Error("pairing is not available for ZERO point");A.assertValidity(),T.assertValidity();let L=A.toAffine();
S.push([g(T),L.x,L.y])}return y(S,E)}function w(m,E,S=!0){return p([{g1:m,g2:E}],S)}return{Fp12:s,millerLoopBatch:y,pairing:w,pairingBatch:p,calcPairingPrecomputes:g}}
function Go(e,t,r,n,o){let{Fp12:s,pairingBatch:i}=e;function c(d){return d instanceof t.Point?d:t.Point.fromHex(d)}function a(d){return d instanceof r.Point?d:r.
Point.fromHex(d)}function f(d){if(!(d instanceof r.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return d}let l=o?(d,u)=>({g1:u,
g2:d}):(d,u)=>({g1:d,g2:u});return{getPublicKey(d){let u=Ke(t.Point.Fn,d);return t.Point.BASE.multiply(u)},sign(d,u,h){if(h!=null)throw new Error("sign() expect\
s 2 arguments");let b=Ke(t.Point.Fn,u);return f(d).assertValidity(),d.multiply(b)},verify(d,u,h,b){if(b!=null)throw new Error("verify() expects 3 arguments");d=
a(d),h=c(h);let g=h.negate(),y=t.Point.BASE,p=f(u),w=d,m=i([l(g,p),l(y,w)]);return s.eql(m,s.ONE)},verifyBatch(d,u,h){if(br(u),h.length!==u.length)throw new Error(
"amount of public keys and messages should be equal");let b=a(d),g=u,y=h.map(c),p=new Map;for(let E=0;E<y.length;E++){let S=y[E],A=g[E],T=p.get(A);T===void 0&&(T=
[],p.set(A,T)),T.push(S)}let w=[],m=t.Point.BASE;try{for(let[E,S]of p){let A=S.reduce((T,L)=>T.add(L));w.push(l(A,E))}return w.push(l(m.negate(),b)),s.eql(i(w),
s.ONE)}catch{return!1}},aggregatePublicKeys(d){br(d),d=d.map(h=>c(h));let u=d.reduce((h,b)=>h.add(b),t.Point.ZERO);return u.assertValidity(),u},aggregateSignatures(d){
br(d),d=d.map(h=>a(h));let u=d.reduce((h,b)=>h.add(b),r.Point.ZERO);return u.assertValidity(),u},hash(d,u){Y(d);let h=u?{DST:u}:void 0;return r.hashToCurve(d,h)},
Signature:n}}function Po(e){let{Fp:t,Fr:r,Fp2:n,Fp6:o,Fp12:s}=e.fields,i=hr(e.G1),c=Object.assign(i,ur(i.Point,e.G1.mapToCurve,{...e.htfDefaults,...e.G1.htfDefaults})),
a=hr(e.G2),f=Object.assign(a,ur(a.Point,e.G2.mapToCurve,{...e.htfDefaults,...e.G2.htfDefaults})),l=Ei(e.fields,c.Point,f.Point,{...e.params,postPrecompute:e.postPrecompute}),
{millerLoopBatch:d,pairing:u,pairingBatch:h,calcPairingPrecomputes:b}=l,g=Go(l,c,f,e.G2.Signature,!1),y=Go(l,f,c,e.G1.ShortSignature,!0),p=e.randomBytes||Jt,w=()=>{
let O=yn(r.ORDER);return or(p(O),r.ORDER)},m={randomSecretKey:w,randomPrivateKey:w,calcPairingPrecomputes:b},{ShortSignature:E}=e.G1,{Signature:S}=e.G2;function A(O,R){
return O instanceof c.Point?O:y.hash(z("point",O),R?.DST)}function T(O,R){return O instanceof f.Point?O:g.hash(z("point",O),R?.DST)}function L(O){return g.getPublicKey(
O).toBytes(!0)}function B(O){return y.getPublicKey(O).toBytes(!0)}function _(O,R,k){let M=T(O,k),C=g.sign(M,R);return O instanceof f.Point?C:S.toBytes(C)}function U(O,R,k){
let M=A(O,k),C=y.sign(M,R);return O instanceof c.Point?C:E.toBytes(C)}function I(O,R,k,M){let C=T(R,M);return g.verify(O,C,k)}function x(O,R,k,M){let C=A(R,M);return y.
verify(O,C,k)}function v(O){let R=g.aggregatePublicKeys(O);return O[0]instanceof c.Point?R:R.toBytes(!0)}function N(O){let R=g.aggregateSignatures(O);return O[0]instanceof
f.Point?R:S.toBytes(R)}function H(O){let R=y.aggregateSignatures(O);return O[0]instanceof c.Point?R:E.toBytes(R)}function Z(O,R,k,M){let C=R.map(nt=>T(nt,M));return g.
verifyBatch(O,C,k)}return c.Point.BASE.precompute(4),{longSignatures:g,shortSignatures:y,millerLoopBatch:d,pairing:u,pairingBatch:h,verifyBatch:Z,fields:{Fr:r,Fp:t,
Fp2:n,Fp6:o,Fp12:s},params:{ateLoopSize:e.params.ateLoopSize,twistType:e.params.twistType,r:e.params.r,G1b:e.G1.b,G2b:e.G2.b},utils:m,getPublicKey:L,getPublicKeyForShortSignatures:B,
sign:_,signShortSignature:U,verify:I,verifyShortSignature:x,aggregatePublicKeys:v,aggregateSignatures:N,aggregateShortSignatures:H,G1:c,G2:f,Signature:S,ShortSignature:E}}var Vo=BigInt(0),zt=BigInt(1),lt=BigInt(2),Fo=BigInt(3);function yr(e,t,r,n,o=1,s){let i=BigInt(s===void 0?n:s),c=r**BigInt(n),a=[];for(let f=0;f<o;f++){let l=BigInt(
f+1),d=[];for(let u=0,h=zt;u<n;u++){let b=(l*h-l)/i%c;d.push(e.pow(t,b)),h*=r}a.push(d)}return a}function jo(e,t,r){let n=t.pow(r,(e.ORDER-zt)/Fo),o=t.pow(r,(e.
ORDER-zt)/lt);function s(u,h){let b=t.mul(t.frobeniusMap(u,1),n),g=t.mul(t.frobeniusMap(h,1),o);return[b,g]}let i=t.pow(r,(e.ORDER**lt-zt)/Fo),c=t.pow(r,(e.ORDER**
lt-zt)/lt);if(!t.eql(c,t.neg(t.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function a(u,h){return[t.mul(u,i),t.neg(h)]}let f=u=>(h,b)=>{let g=b.toAffine(),
y=u(g.x,g.y);return h.fromAffine({x:y[0],y:y[1]})},l=f(s),d=f(a);return{psi:s,psi2:a,G2psi:l,G2psi2:d,PSI_X:n,PSI_Y:o,PSI2_X:i,PSI2_Y:c}}var Ko=(e,t)=>{if(t.length!==
2)throw new Error("invalid tuple");let r=t.map(n=>e.create(n));return{c0:r[0],c1:r[1]}},pr=class{constructor(t,r={}){this.MASK=zt;let n=t.ORDER,o=n*n;this.Fp=t,
this.ORDER=o,this.BITS=Pt(o),this.BYTES=Math.ceil(Pt(o)/8),this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,c1:t.ZERO},this.Fp_NONRESIDUE=t.create(
r.NONRESIDUE||BigInt(-1)),this.Fp_div2=t.div(t.ONE,lt),this.NONRESIDUE=Ko(t,r.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=yr(t,this.Fp_NONRESIDUE,t.ORDER,2)[0],
this.mulByB=r.Fp2mulByB,Object.seal(this)}fromBigTuple(t){return Ko(this.Fp,t)}create(t){return t}isValid({c0:t,c1:r}){function n(o,s){return typeof o=="bigint"&&
Vo<=o&&o<s}return n(t,this.ORDER)&&n(r,this.ORDER)}is0({c0:t,c1:r}){return this.Fp.is0(t)&&this.Fp.is0(r)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}eql({
c0:t,c1:r},{c0:n,c1:o}){return this.Fp.eql(t,n)&&this.Fp.eql(r,o)}neg({c0:t,c1:r}){return{c0:this.Fp.neg(t),c1:this.Fp.neg(r)}}pow(t,r){return Pe(this,t,r)}invertBatch(t){
return yt(this,t)}add(t,r){let{c0:n,c1:o}=t,{c0:s,c1:i}=r;return{c0:this.Fp.add(n,s),c1:this.Fp.add(o,i)}}sub({c0:t,c1:r},{c0:n,c1:o}){return{c0:this.Fp.sub(t,n),
c1:this.Fp.sub(r,o)}}mul({c0:t,c1:r},n){let{Fp:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,c=o.mul(t,s),a=o.mul(r,i),f=o.
sub(c,a),l=o.sub(o.mul(o.add(t,r),o.add(s,i)),o.add(c,a));return{c0:f,c1:l}}sqr({c0:t,c1:r}){let{Fp:n}=this,o=n.add(t,r),s=n.sub(t,r),i=n.add(t,t);return{c0:n.mul(
o,s),c1:n.mul(i,r)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}div(t,r){let{Fp:n}=this;
return this.mul(t,typeof r=="bigint"?n.inv(n.create(r)):this.inv(r))}inv({c0:t,c1:r}){let{Fp:n}=this,o=n.inv(n.create(t*t+r*r));return{c0:n.mul(o,n.create(t)),c1:n.
mul(o,n.create(-r))}}sqrt(t){let{Fp:r}=this,n=this,{c0:o,c1:s}=t;if(r.is0(s))return Ge(r,o)===1?n.create({c0:r.sqrt(o),c1:r.ZERO}):n.create({c0:r.ZERO,c1:r.sqrt(
r.div(o,this.Fp_NONRESIDUE))});let i=r.sqrt(r.sub(r.sqr(o),r.mul(r.sqr(s),this.Fp_NONRESIDUE))),c=r.mul(r.add(i,o),this.Fp_div2);Ge(r,c)===-1&&(c=r.sub(c,i));let f=r.
sqrt(c),l=n.create({c0:f,c1:r.div(r.mul(s,this.Fp_div2),f)});if(!n.eql(n.sqr(l),t))throw new Error("Cannot find square root");let d=l,u=n.neg(d),{re:h,im:b}=n.reim(
d),{re:g,im:y}=n.reim(u);return b>y||b===y&&h>g?d:u}isOdd(t){let{re:r,im:n}=this.reim(t),o=r%lt,s=r===Vo,i=n%lt;return BigInt(o||s&&i)==zt}fromBytes(t){let{Fp:r}=this;
if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(r.BYTES))}}toBytes({
c0:t,c1:r}){return V(this.Fp.toBytes(t),this.Fp.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){return{c0:this.Fp.cmov(t,n,s),c1:this.Fp.cmov(r,o,s)}}reim({c0:t,c1:r}){
return{re:t,im:r}}Fp4Square(t,r){let n=this,o=n.sqr(t),s=n.sqr(r);return{first:n.add(n.mulByNonresidue(s),o),second:n.sub(n.sub(n.sqr(n.add(t,r)),o),s)}}mulByNonresidue({
c0:t,c1:r}){return this.mul({c0:t,c1:r},this.NONRESIDUE)}frobeniusMap({c0:t,c1:r},n){return{c0:t,c1:this.Fp.mul(r,this.FROBENIUS_COEFFICIENTS[n%2])}}},mr=class{constructor(t){
this.MASK=zt,this.Fp2=t,this.ORDER=t.ORDER,this.BITS=3*t.BITS,this.BYTES=3*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO,c2:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO,c2:t.ZERO};let{Fp:r}=t,n=yr(t,t.NONRESIDUE,r.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=n[0],this.FROBENIUS_COEFFICIENTS_2=n[1],Object.seal(this)}add({
c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{c0:c.add(t,o),c1:c.add(r,s),c2:c.add(n,i)}}sub({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{
c0:c.sub(t,o),c1:c.sub(r,s),c2:c.sub(n,i)}}mul({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)};let{c0:i,
c1:c,c2:a}=o,f=s.mul(t,i),l=s.mul(r,c),d=s.mul(n,a);return{c0:s.add(f,s.mulByNonresidue(s.sub(s.mul(s.add(r,n),s.add(c,a)),s.add(l,d)))),c1:s.add(s.sub(s.mul(s.
add(t,r),s.add(i,c)),s.add(f,l)),s.mulByNonresidue(d)),c2:s.sub(s.add(l,s.mul(s.add(t,n),s.add(i,a))),s.add(f,d))}}sqr({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sqr(
t),i=o.mul(o.mul(t,r),lt),c=o.mul(o.mul(r,n),lt),a=o.sqr(n);return{c0:o.add(o.mulByNonresidue(c),s),c1:o.add(o.mulByNonresidue(a),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(t,r),n))),c),s),a)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}create(t){
return t}isValid({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.isValid(t)&&o.isValid(r)&&o.isValid(n)}is0({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.is0(t)&&o.is0(
r)&&o.is0(n)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}neg({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.neg(t),c1:o.neg(r),c2:o.neg(n)}}eql({c0:t,c1:r,
c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return c.eql(t,o)&&c.eql(r,s)&&c.eql(n,i)}sqrt(t){return ve()}div(t,r){let{Fp2:n}=this,{Fp:o}=n;return this.mul(t,typeof r==
"bigint"?o.inv(o.create(r)):this.inv(r))}pow(t,r){return Pe(this,t,r)}invertBatch(t){return yt(this,t)}inv({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sub(o.sqr(t),o.
mulByNonresidue(o.mul(n,r))),i=o.sub(o.mulByNonresidue(o.sqr(n)),o.mul(t,r)),c=o.sub(o.sqr(r),o.mul(t,n)),a=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(n,i),o.mul(
r,c))),o.mul(t,s)));return{c0:o.mul(a,s),c1:o.mul(a,i),c2:o.mul(a,c)}}fromBytes(t){let{Fp2:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+t.length);let n=r.BYTES;return{c0:r.fromBytes(t.subarray(0,n)),c1:r.fromBytes(t.subarray(n,n*2)),c2:r.fromBytes(t.subarray(2*n))}}toBytes({c0:t,c1:r,c2:n}){
let{Fp2:o}=this;return V(o.toBytes(t),o.toBytes(r),o.toBytes(n))}cmov({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i},c){let{Fp2:a}=this;return{c0:a.cmov(t,o,c),c1:a.cmov(r,s,
c),c2:a.cmov(n,i,c)}}fromBigSix(t){let{Fp2:r}=this;if(!Array.isArray(t)||t.length!==6)throw new Error("invalid Fp6 usage");return{c0:r.fromBigTuple(t.slice(0,2)),
c1:r.fromBigTuple(t.slice(2,4)),c2:r.fromBigTuple(t.slice(4,6))}}frobeniusMap({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(t,o),c1:s.mul(s.frobeniusMap(
r,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(n,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.
mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)}}mulByNonresidue({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(n),c1:t,c2:r}}mul1({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(n,o)),c1:s.mul(t,o),c2:s.mul(r,o)}}mul01({c0:t,c1:r,c2:n},o,s){let{Fp2:i}=this,c=i.mul(t,o),a=i.mul(r,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(r,n),s),a)),c),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(t,r)),c),a),c2:i.add(i.sub(i.mul(i.add(t,n),o),c),a)}}},gr=class{constructor(t,r){this.MASK=
zt;let{Fp2:n}=t,{Fp:o}=n;this.Fp6=t,this.ORDER=n.ORDER,this.BITS=2*t.BITS,this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO},this.FROBENIUS_COEFFICIENTS=yr(n,n.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=r.X_LEN,this.finalExponentiate=r.Fp12finalExponentiate}create(t){return t}isValid({
c0:t,c1:r}){let{Fp6:n}=this;return n.isValid(t)&&n.isValid(r)}is0({c0:t,c1:r}){let{Fp6:n}=this;return n.is0(t)&&n.is0(r)}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}neg({c0:t,c1:r}){let{Fp6:n}=this;return{c0:n.neg(t),c1:n.neg(r)}}eql({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return s.eql(t,n)&&s.eql(r,o)}sqrt(t){ve()}inv({
c0:t,c1:r}){let{Fp6:n}=this,o=n.inv(n.sub(n.sqr(t),n.mulByNonresidue(n.sqr(r))));return{c0:n.mul(t,o),c1:n.neg(n.mul(r,o))}}div(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
Fp:s}=o;return this.mul(t,typeof r=="bigint"?s.inv(s.create(r)):this.inv(r))}pow(t,r){return Pe(this,t,r)}invertBatch(t){return yt(this,t)}add({c0:t,c1:r},{c0:n,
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
c2:l}=r,{first:d,second:u}=o.Fp4Square(s,f),{first:h,second:b}=o.Fp4Square(a,c),{first:g,second:y}=o.Fp4Square(i,l),p=o.mulByNonresidue(y);return{c0:n.create({c0:o.
add(o.mul(o.sub(d,s),lt),d),c1:o.add(o.mul(o.sub(h,i),lt),h),c2:o.add(o.mul(o.sub(g,c),lt),g)}),c1:n.create({c0:o.add(o.mul(o.add(p,a),lt),p),c1:o.add(o.mul(o.add(
u,f),lt),u),c2:o.add(o.mul(o.add(b,l),lt),b)})}}_cyclotomicExp(t,r){let n=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)n=this._cyclotomicSquare(n),uo(r,o)&&(n=this.
mul(n,t));return n}};function zo(e){let t=ut(e.ORDER),r=new pr(t,e),n=new mr(r),o=new gr(n,e);return{Fp:t,Fp2:r,Fp6:n,Fp12:o}}var it=BigInt(0),Bn=BigInt(1),wt=BigInt(2),En=BigInt(3),je=BigInt(4),ce=BigInt("0xd201000000010000"),vi=Pt(ce),we={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:it,b:je,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},Si=ut(we.n,{modFromBytes:!0,isLE:!0}),{Fp:q,Fp2:G,Fp6:_i,
Fp12:P}=zo({ORDER:we.p,X_LEN:vi,FP2_NONRESIDUE:[Bn,Bn],Fp2mulByB:({c0:e,c1:t})=>{let r=q.mul(e,je),n=q.mul(t,je);return{c0:q.sub(r,n),c1:q.add(r,n)}},Fp12finalExponentiate:e=>{
let t=ce,r=P.div(P.frobeniusMap(e,6),e),n=P.mul(P.frobeniusMap(r,2),r),o=P.conjugate(P._cyclotomicExp(n,t)),s=P.mul(P.conjugate(P._cyclotomicSquare(n)),o),i=P.conjugate(
P._cyclotomicExp(s,t)),c=P.conjugate(P._cyclotomicExp(i,t)),a=P.mul(P.conjugate(P._cyclotomicExp(c,t)),P._cyclotomicSquare(o)),f=P.conjugate(P._cyclotomicExp(a,
t)),l=P.frobeniusMap(P.mul(o,c),2),d=P.frobeniusMap(P.mul(i,n),3),u=P.frobeniusMap(P.mul(a,P.conjugate(n)),1),h=P.mul(P.mul(f,P.conjugate(s)),n);return P.mul(P.
mul(P.mul(l,d),u),h)}}),{G2psi:Yo,G2psi2:Oi}=jo(q,G,G.div(G.ONE,G.NONRESIDUE)),xr=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",encodeDST:"BL\
S_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:q.ORDER,m:2,k:128,expand:"xmd",hash:Ze}),Er={p:G.ORDER,n:we.n,h:BigInt("0x5d543a95414e7f1091d50792876a202cd91de4547\
085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:G.ZERO,b:G.fromBigTuple([je,je]),Gx:G.fromBigTuple([BigInt("0x024aa2b\
2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc\
7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:G.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e1935486\
08b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},vn=ze(q.toBytes(it),{infinity:!0,compressed:!0});
function Sn(e){e=e.slice();let t=e[0]&224,r=!!(t>>7&1),n=!!(t>>6&1),o=!!(t>>5&1);return e[0]&=31,{compressed:r,infinity:n,sort:o,value:e}}function ze(e,t){if(e[0]&
224)throw new Error("setMask: non-empty mask");return t.compressed&&(e[0]|=128),t.infinity&&(e[0]|=64),t.sort&&(e[0]|=32),e}function Ai(e,t,r){let{BYTES:n,ORDER:o}=q,
s=t.is0(),{x:i,y:c}=t.toAffine();if(r){if(s)return vn.slice();let a=!!(c*wt/o);return ze(W(i,n),{compressed:!0,sort:a})}else return s?V(Uint8Array.of(64),new Uint8Array(
2*n-1)):V(W(i,n),W(c,n))}function wr(e){e.assertValidity();let{BYTES:t,ORDER:r}=q,{x:n,y:o}=e.toAffine();if(e.is0())return vn.slice();let s=!!(o*wt/r);return ze(
W(n,t),{compressed:!0,sort:s})}function Ii(e){let{compressed:t,infinity:r,sort:n,value:o}=Sn(e),{BYTES:s,ORDER:i}=q;if(o.length===48&&t){let c=st(o),a=q.create(
c&_t(q.BITS));if(r){if(a!==it)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:it,y:it}}let f=q.add(q.pow(a,En),q.create(we.
b)),l=q.sqrt(f);if(!l)throw new Error("invalid G1 point: compressed point");return l*wt/i!==BigInt(n)&&(l=q.neg(l)),{x:q.create(a),y:q.create(l)}}else if(o.length===
96&&!t){let c=st(o.subarray(0,s)),a=st(o.subarray(s));if(r){if(c!==it||a!==it)throw new Error("G1: non-empty point at infinity");return It.G1.Point.ZERO.toAffine()}
return{x:q.create(c),y:q.create(a)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function Xo(e){let{infinity:t,sort:r,value:n}=Sn(z("signature\
Hex",e,48)),o=q.ORDER,s=It.G1.Point,i=st(n);if(t)return s.ZERO;let c=q.create(i&_t(q.BITS)),a=q.add(q.pow(c,En),q.create(we.b)),f=q.sqrt(a);if(!f)throw new Error(
"invalid G1 point: compressed");let l=BigInt(r);f*wt/o!==l&&(f=q.neg(f));let d=s.fromAffine({x:c,y:f});return d.assertValidity(),d}function Ti(e,t,r){let{BYTES:n,
ORDER:o}=q,s=t.is0(),{x:i,y:c}=t.toAffine();if(r){if(s)return V(vn,W(it,n));let a=!!(c.c1===it?c.c0*wt/o:c.c1*wt/o);return V(ze(W(i.c1,n),{compressed:!0,sort:a}),
W(i.c0,n))}else{if(s)return V(Uint8Array.of(64),new Uint8Array(4*n-1));let{re:a,im:f}=G.reim(i),{re:l,im:d}=G.reim(c);return V(W(f,n),W(a,n),W(d,n),W(l,n))}}function Br(e){
e.assertValidity();let{BYTES:t}=q;if(e.is0())return V(vn,W(it,t));let{x:r,y:n}=e.toAffine(),{re:o,im:s}=G.reim(r),{re:i,im:c}=G.reim(n),f=!!((c>it?c*wt:i*wt)/q.
ORDER&Bn),l=o;return V(ze(W(s,t),{sort:f,compressed:!0}),W(l,t))}function Ni(e){let{BYTES:t,ORDER:r}=q,{compressed:n,infinity:o,sort:s,value:i}=Sn(e);if(!n&&!o&&
s||!n&&o&&s||s&&o&&n)throw new Error("invalid encoding flag: "+(e[0]&224));let c=(a,f,l)=>st(a.slice(f,l));if(i.length===96&&n){if(o){if(i.reduce((b,g)=>b!==0?g+
1:g,0)>0)throw new Error("invalid G2 point: compressed");return{x:G.ZERO,y:G.ZERO}}let a=c(i,0,t),f=c(i,t,2*t),l=G.create({c0:q.create(f),c1:q.create(a)}),d=G.add(
G.pow(l,En),Er.b),u=G.sqrt(d),h=u.c1===it?u.c0*wt/r:u.c1*wt/r?Bn:it;return u=s&&h>0?u:G.neg(u),{x:l,y:u}}else if(i.length===192&&!n){if(o){if(i.reduce((u,h)=>u!==
0?h+1:h,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:G.ZERO,y:G.ZERO}}let a=c(i,0*t,1*t),f=c(i,1*t,2*t),l=c(i,2*t,3*t),d=c(i,3*t,4*t);return{
x:G.fromBigTuple([f,a]),y:G.fromBigTuple([d,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function Wo(e){let{ORDER:t}=q,{infinity:r,sort:n,
value:o}=Sn(z("signatureHex",e)),s=It.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature length, expected 96/192 bytes");let c=st(
o.slice(0,i)),a=st(o.slice(i));if(r)return s.ZERO;let f=q.create(c&_t(q.BITS)),l=q.create(a),d=G.create({c0:l,c1:f}),u=G.add(G.pow(d,En),Er.b),h=G.sqrt(u);if(!h)
throw new Error("Failed to find a square root");let{re:b,im:g}=G.reim(h),y=BigInt(n),p=g>it&&g*wt/t!==y,w=g===it&&b*wt/t!==y;(p||w)&&(h=G.neg(h));let m=s.fromAffine(
{x:d,y:h});return m.assertValidity(),m}var It=Po({fields:{Fp:q,Fp2:G,Fp6:_i,Fp12:P,Fr:Si},G1:{...we,Fp:q,htfDefaults:{...xr,m:1,DST:"BLS_SIG_BLS12381G1_XMD:SHA-\
256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(e,t)=>{let r=BigInt("0x5f19672fdf76ce51ba69c6076a0f77eaddb3a93be6f89688de17d813620a000\
22e01fffffffefffe"),n=new e(q.mul(t.X,r),t.Y,t.Z);return t.multiplyUnsafe(ce).negate().multiplyUnsafe(ce).equals(n)},clearCofactor:(e,t)=>t.multiplyUnsafe(ce).add(
t),mapToCurve:qi,fromBytes:Ii,toBytes:Ai,ShortSignature:{fromBytes(e){return Y(e),Xo(e)},fromHex(e){return Xo(e)},toBytes(e){return wr(e)},toRawBytes(e){return wr(
e)},toHex(e){return X(wr(e))}}},G2:{...Er,Fp:G,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f178731db956d82bf015d1212b02ec\
0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...xr},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:Hi,isTorsionFree:(e,t)=>t.
multiplyUnsafe(ce).negate().equals(Yo(e,t)),clearCofactor:(e,t)=>{let r=ce,n=t.multiplyUnsafe(r).negate(),o=Yo(e,t),s=t.double();return s=Oi(e,s),s=s.subtract(o),
o=n.add(o),o=o.multiplyUnsafe(r).negate(),s=s.add(o),s=s.subtract(n),s.subtract(t)},fromBytes:Ni,toBytes:Ti,Signature:{fromBytes(e){return Y(e),Wo(e)},fromHex(e){
return Wo(e)},toBytes(e){return Br(e)},toRawBytes(e){return Br(e)},toHex(e){return X(Br(e))}}},params:{ateLoopSize:ce,r:we.n,xNegative:!0,twistType:"multiplicat\
ive"},htfDefaults:xr,hash:Ze}),Li=fr(G,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6","0x5c759507e8e333e\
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
feb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(e=>e.map(t=>G.fromBigTuple(t.map(BigInt))))),Ri=fr(q,[["0x11a05f2b1e833340b809101dd99815856b303e88a2d7005ff2627\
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
000000000000000000000000000001"]].map(e=>e.map(t=>BigInt(t)))),Ui=lr(q,{A:q.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac98936\
f8da0e0f97f5cf428082d584c1d")),B:q.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98e172be0")),Z:q.create(
BigInt(11))}),ki=lr(G,{A:G.create({c0:q.create(it),c1:q.create(BigInt(240))}),B:G.create({c0:q.create(BigInt(1012)),c1:q.create(BigInt(1012))}),Z:G.create({c0:q.
create(BigInt(-2)),c1:q.create(BigInt(-1))})});function qi(e){let{x:t,y:r}=Ui(q.create(e[0]));return Ri(t,r)}function Hi(e){let{x:t,y:r}=ki(G.fromBigTuple(e));return Li(
t,r)}var{G1:Qo,G2:Jo,fields:{Fp12:$o,Fr:ts}}=It,Di="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",Mi=48;function es(e,t){try{let r=e.fromBytes(t);return r.assertValidity(),
!r.is0()&&K(r.toBytes(!0),t)?r:null}catch{return null}}var vr=e=>es(Qo.Point,e),Sr=e=>es(Jo.Point,e),_n=e=>Qo.hashToCurve(e,{DST:Di}),_r=({c0:e,c1:t})=>$(...[t,
e].flatMap(r=>[r.c2,r.c1,r.c0]).flatMap(r=>[r.c1,r.c0]).map(r=>W(r,Mi))),On=()=>st(Jt(64))%(ts.ORDER-1n)+1n;function Or(e,t){let r=On();return e.multiply(r).add(
e.multiply(ts.sub(t,r)))}var Re=class e{constructor(t,r){this.bytes=t,this.hex=X(t),this.point=r}static from(t){let r=t&&Sr(t);return t&&r&&new e(t,r)}signed(t,r){
let n=vr(r);return n!==null&&$o.eql(It.pairingBatch([{g1:n.negate(),g2:Jo.Point.BASE},{g1:_n(t),g2:this.point}]),$o.ONE)}},Ye=null;function bt(e){if(!Ye||Ye.hex!==
e){let t=Ot(String(e).trim());if(Ye=Re.from(t),!Ye)throw new TypeError("this is not the key of a cluster"+(t?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return Ye}var Tt=class e{#t;constructor(t){D(typeof t=="object"&&t!==null&&!Array.isArray(t),"encoding","expected a JSON object"),this.#t=t}object(t){return new e(this.#t[t])}boolean(t){
let r=this.#t[t];return D(typeof r=="boolean","encoding",`${t} is neither true nor false`),r}integer(t){let r=this.#t[t]??0;return D(typeof r=="number"&&Number.
isSafeInteger(r)&&r>=0,"encoding",`${t} is not an integer from 0 to 2^53 - 1`),r}string(t){let r=this.#t[t]??"";return D(typeof r=="string","encoding",`${t} is \
not a string`),r}base64(t){let r=bo(this.string(t));return D(r,"encoding",`${t} is not base64`),r}hex(t,r){let n=(this.#t[t]??null)===null?new Uint8Array(r??0):
Ot(this.string(t));return D(n,"encoding",`${t} is not hexadecimal`),D(r===void 0||n.length===r,"encoding",`${t} does not have ${r} bytes`),n}};var Ar=Oe(Ft({header:bn,certificate:pt,key:pt,members:mt}));function Xe(e,t,r){let n=r&&Re.from(Ot(r.named));return!n||n.hex===t.hex||!n.signed(r.message,r.certificate)?
new Ut("key",e):Object.assign(new Ut("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function Ir(e,t,r){t.forEach(
({header:s,key:i,members:c},a)=>{D(s.last&&K(s.next,Q("abad/next/v1",i,c)),"key","a link's block does not name its key"),D(a===0||s.era>t[a-1].header.era,"key",
"the links are not in the order of their eras")});let n=[],o=e;for(let s of t.slice(t.findLastIndex(i=>K(i.key,e.bytes))+1)){if(!o.signed(pn(s.header),s.certificate))
throw n.length===0?Xe("the links do not begin with the trusted key",o,r):new Ut("key","a link is not signed by the key before it");n.push({era:s.header.era,key:o});
let i=Re.from(s.key);D(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:n}}function Ci(e,t){let r=bt(e),n=new Tt(t),o=n.string("key"),s=Ir(r,_e(Ar,
n.base64("links"),"encoding"));return D(s.key.hex===o,"key","the links do not lead to the named key"),{key:o}}var We=({topic:e,value:t})=>$("abad/attested/v1",Q(e),Q(t));function Zi(e,t){let r=bt(e),n=new Tt(t),o=n.string("name"),s=n.boolean("value"),i=n.object("proof"),
c=i.string("key"),a=i.hex("certificate"),f=$("abad/decided/v1",i.hex("cluster",32),Se(i.integer("era")),Q(o),Uint8Array.of(Number(s))),l=r.signed(f,a);if(!l&&c!==
""&&c!==r.hex)throw Xe("the decision names another key",r,{named:c,message:f,certificate:a});return D(l,"certificate","the decision is not signed by this key"),
{name:o,value:s}}function Gi(e,t){let r=bt(e),n=new Tt(t),o={topic:n.string("topic"),value:n.base64("value")};return D(r.signed(We(o),n.hex("certificate")),"cer\
tificate","the attestation is not signed by this key"),o}function Pi(e,t){let r=bt(e),n=new Tt(t),o=n.integer("round"),s=n.hex("signature"),i=Q(s);return D(n.string(
"randomness")===X(i),"value","the randomness is not the hash of the signature"),D(r.signed(Q(Se(o)),s),"certificate","the round is not signed by this key"),{round:o,
randomness:i}}function Yt(e,t,r,n,o){return e=e+t+o|0,n=ot(n^e,16),r=r+n|0,t=ot(t^r,12),{a:e,b:t,c:r,d:n}}function Xt(e,t,r,n,o){return e=e+t+o|0,n=ot(n^e,8),r=r+n|0,t=ot(t^r,
7),{a:e,b:t,c:r,d:n}}function ns(e,t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,y,p,w,m){let E=0;for(let S=0;S<n;S++)({a:o,b:a,c:u,d:y}=Yt(o,a,u,y,r[t+e[E++]])),{a:o,b:a,c:u,d:y}=Xt(o,a,u,y,r[t+e[E++]]),
{a:s,b:f,c:h,d:p}=Yt(s,f,h,p,r[t+e[E++]]),{a:s,b:f,c:h,d:p}=Xt(s,f,h,p,r[t+e[E++]]),{a:i,b:l,c:b,d:w}=Yt(i,l,b,w,r[t+e[E++]]),{a:i,b:l,c:b,d:w}=Xt(i,l,b,w,r[t+e[E++]]),
{a:c,b:d,c:g,d:m}=Yt(c,d,g,m,r[t+e[E++]]),{a:c,b:d,c:g,d:m}=Xt(c,d,g,m,r[t+e[E++]]),{a:o,b:f,c:b,d:m}=Yt(o,f,b,m,r[t+e[E++]]),{a:o,b:f,c:b,d:m}=Xt(o,f,b,m,r[t+e[E++]]),
{a:s,b:l,c:g,d:y}=Yt(s,l,g,y,r[t+e[E++]]),{a:s,b:l,c:g,d:y}=Xt(s,l,g,y,r[t+e[E++]]),{a:i,b:d,c:u,d:p}=Yt(i,d,u,p,r[t+e[E++]]),{a:i,b:d,c:u,d:p}=Xt(i,d,u,p,r[t+e[E++]]),
{a:c,b:a,c:h,d:w}=Yt(c,a,h,w,r[t+e[E++]]),{a:c,b:a,c:h,d:w}=Xt(c,a,h,w,r[t+e[E++]]);return{v0:o,v1:s,v2:i,v3:c,v4:a,v5:f,v6:l,v7:d,v8:u,v9:h,v10:b,v11:g,v12:y,v13:p,
v14:w,v15:m}}var rs=1024,os=64,An=32,is=8,Vi=1,Fi=2,Ki=4,ji=8,cs=7,$e=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
zi=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],In=new Uint8Array(16*cs);In.forEach((e,t)=>In[t]=t<16?t:In[(t&-16)-16+zi[t&15]]);function ss(e,t,r,n){let o=$e.slice(),
s=new Uint32Array(16);for(let i=0;i<e.length;i+=os){let c=Math.min(os,e.length-i),a=(i===0?r:0)|(i+c===e.length?n:0);s.fill(0);for(let l=0;l<c;l++)s[l>>2]|=e[i+
l]<<8*(l&3);let f=ns(In,0,s,cs,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],$e[0],$e[1],$e[2],$e[3],t,0,c,a);o.set([f.v0^f.v8,f.v1^f.v9,f.v2^f.v10,f.v3^f.v11,f.v4^f.
v12,f.v5^f.v13,f.v6^f.v14,f.v7^f.v15])}return new Uint8Array(An).map((i,c)=>o[c>>2]>>>8*(c&3))}var Ue=e=>e.length<is?0:Number(me(e).getBigUint64(0,!0));function Tn(e,t,r,n){
let o=new Uint8Array(n-r),s=is;function i(c,a,f,l){if(a<=r||c>=n)return!0;let d=a-c<=rs,u=e.subarray(s,s+=d?a-c:2*An);if(s>e.length)return!1;if(d)return o.set(u.
subarray(Math.max(r-c,0),n-c),Math.max(c-r,0)),K(ss(u,c/rs,Vi,Fi|l),f);let h=c+2**(31-Math.clz32(a-c-1));return K(ss(u,0,Ki,l),f)&&i(c,h,u.subarray(0,An),0)&&i(
h,a,u.subarray(An),0)}return i(0,Ue(e),t,ji)&&s===e.length?o:null}var Wt=16,Nr=16,Nn=4,Tr=4,as=Wt+1+Nn,Yi=8<<20;function Lr({digest:e,countSlice:t},r){let n=Ue(t);D(n>=Nr+as+Tr&&n<=Yi,r,"no batch has this size");let o=Tn(t,e,n-
Tr,n);D(o,r,"the count slice does not match the batch's digest");let s=me(o).getUint32(0);return D(Nr+as*s+Tr<=n,r,"the batch is too small for its count"),s}function fs(e){
let{digest:t,record:r,endsSlice:n,recordSlice:o}=e,s=Lr(e,"record"),i=Ue(e.countSlice);D(r<s,"record","the batch has no such record"),D(Ue(n)===i&&Ue(o)===i,"re\
cord","the slices name different sizes");let c=i-Nn*(s-r),a=Tn(n,t,c-(r===0?1:2)*Nn,c);D(a,"record","the ends slice does not match the batch's digest");let f=r===
0?Nr:me(a).getUint32(0),l=me(a).getUint32(a.length-Nn);D(f===e.begin,"record","the record begins elsewhere"),D(f+Wt<l&&l<=i,"record","the record's bounds are im\
possible");let d=Tn(o,t,f,l);return D(d,"record","the record slice does not match the batch's digest"),d}var Xi=Ft({digest:mt,countSlice:pt,skip:pt},{skip:ht}),Wi=Ft({batches:Oe(Xi,hn),clock:se,horizon:se},{clock:0n,horizon:0n}),Rr=(e,t)=>((e[t>>>3]??0)>>(t&7)&1)===
1;function ds(e,t){let r=0;for(let n=0;n<t;n++)Rr(e,n)&&r++;return r}function $i(e){let t=Lr(e,"index"),{skip:r}=e;D(r.length===0||r.length===Math.ceil(t/8),"in\
dex","a batch's skip has the wrong size");let n=t-ds(r,8*r.length);return D(n>=0,"index","a batch skips more records than it has"),n}var us=e=>e.reduce((t,r)=>t+
r,0);function ls(e,t){let{batches:r,clock:n,horizon:o}=_e(Wi,t,"index"),s=r.map(mn);n&&s.push(Q("clock",Se(n))),o&&s.push(Q("horizon",Se(o))),D(s.length===e.leaves&&
K(dn(s),e.header.root),"index","the batches are not those of the block");let i=r.map($i),c=r[e.place];return D(BigInt(us(i))===e.header.values,"index","the batc\
hes do not add up to the block's values"),D(c&&K(c.digest,e.digest)&&K(c.skip,e.skip),"index","the value's batch is not at its place"),us(i.slice(0,e.place))+e.
record-ds(e.skip,e.record)}function hs(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function Qi(e){if(typeof e!="boolean")throw new Error(`b\
oolean expected, not ${e}`)}function ct(e,...t){if(!hs(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("Uint8Array expected of length "+t+", \
got length="+e.length)}function Qe(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function Ur(e,t){ct(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function bs(e){return new Uint8Array(
e.buffer,e.byteOffset,e.byteLength)}function Nt(e){return new Uint32Array(e.buffer,e.byteOffset,Math.floor(e.byteLength/4))}function Lt(...e){for(let t=0;t<e.length;t++)
e[t].fill(0)}function ke(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}var Ji=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function tc(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function qe(e){if(typeof e=="string")e=tc(e);else if(hs(e))e=Be(e);else throw new Error("Uint8Array expected, got "+typeof e);return e}function ps(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}var ms=(e,t)=>{function r(n,...o){if(ct(n),!Ji)throw new Error("Non little-endian hardware is not yet supported");if(e.nonceLength!==void 0){let l=o[0];if(!l)throw new Error(
"nonce / iv required");e.varSizeNonce?ct(l):ct(l,e.nonceLength)}let s=e.tagLength;s&&o[1]!==void 0&&ct(o[1]);let i=t(n,...o),c=(l,d)=>{if(d!==void 0){if(l!==2)throw new Error(
"cipher output not supported");ct(d)}},a=!1;return{encrypt(l,d){if(a)throw new Error("cannot encrypt() twice with same key + nonce");return a=!0,ct(l),c(i.encrypt.
length,d),i.encrypt(l,d)},decrypt(l,d){if(ct(l),s&&l.length<s)throw new Error("invalid ciphertext length: smaller than tagLength="+s);return c(i.decrypt.length,
d),i.decrypt(l,d)}}}return Object.assign(r,e),r};function gs(e,t,r=!0){if(t===void 0)return new Uint8Array(e);if(t.length!==e)throw new Error("invalid output le\
ngth, expected "+e+", got: "+t.length);if(r&&!Je(t))throw new Error("invalid output, must be aligned");return t}function Ln(e,t,r,n){if(typeof e.setBigUint64=="\
function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),c=Number(r&s),a=n?4:0,f=n?0:4;e.setUint32(t+a,i,n),e.setUint32(t+f,
c,n)}function ys(e,t,r){Qi(r);let n=new Uint8Array(16),o=ke(n);return Ln(o,0,BigInt(t),r),Ln(o,8,BigInt(e),r),n}function Je(e){return e.byteOffset%4===0}function Be(e){
return Uint8Array.from(e)}var $t=16,qr=new Uint8Array(16),Dt=Nt(qr),ec=225,nc=(e,t,r,n)=>{let o=n&1;return{s3:r<<31|n>>>1,s2:t<<31|r>>>1,s1:e<<31|t>>>1,s0:e>>>1^ec<<24&-(o&1)}},Bt=e=>(e>>>
0&255)<<24|(e>>>8&255)<<16|(e>>>16&255)<<8|e>>>24&255|0;function rc(e){e.reverse();let t=e[15]&1,r=0;for(let n=0;n<e.length;n++){let o=e[n];e[n]=o>>>1|r,r=(o&1)<<
7}return e[0]^=-t&225,e}var oc=e=>e>64*1024?8:e>1024?4:2,Rn=class{constructor(t,r){this.blockLen=$t,this.outputLen=$t,this.s0=0,this.s1=0,this.s2=0,this.s3=0,this.
finished=!1,t=qe(t),ct(t,16);let n=ke(t),o=n.getUint32(0,!1),s=n.getUint32(4,!1),i=n.getUint32(8,!1),c=n.getUint32(12,!1),a=[];for(let b=0;b<128;b++)a.push({s0:Bt(
o),s1:Bt(s),s2:Bt(i),s3:Bt(c)}),{s0:o,s1:s,s2:i,s3:c}=nc(o,s,i,c);let f=oc(r||1024);if(![1,2,4,8].includes(f))throw new Error("ghash: invalid window size, expec\
ted 2, 4 or 8");this.W=f;let d=128/f,u=this.windowSize=2**f,h=[];for(let b=0;b<d;b++)for(let g=0;g<u;g++){let y=0,p=0,w=0,m=0;for(let E=0;E<f;E++){if(!(g>>>f-E-
1&1))continue;let{s0:A,s1:T,s2:L,s3:B}=a[f*b+E];y^=A,p^=T,w^=L,m^=B}h.push({s0:y,s1:p,s2:w,s3:m})}this.t=h}_updateBlock(t,r,n,o){t^=this.s0,r^=this.s1,n^=this.s2,
o^=this.s3;let{W:s,t:i,windowSize:c}=this,a=0,f=0,l=0,d=0,u=(1<<s)-1,h=0;for(let b of[t,r,n,o])for(let g=0;g<4;g++){let y=b>>>8*g&255;for(let p=8/s-1;p>=0;p--){
let w=y>>>s*p&u,{s0:m,s1:E,s2:S,s3:A}=i[h*c+w];a^=m,f^=E,l^=S,d^=A,h+=1}}this.s0=a,this.s1=f,this.s2=l,this.s3=d}update(t){Qe(this),t=qe(t),ct(t);let r=Nt(t),n=Math.
floor(t.length/$t),o=t.length%$t;for(let s=0;s<n;s++)this._updateBlock(r[s*4+0],r[s*4+1],r[s*4+2],r[s*4+3]);return o&&(qr.set(t.subarray(n*$t)),this._updateBlock(
Dt[0],Dt[1],Dt[2],Dt[3]),Lt(Dt)),this}destroy(){let{t}=this;for(let r of t)r.s0=0,r.s1=0,r.s2=0,r.s3=0}digestInto(t){Qe(this),Ur(t,this),this.finished=!0;let{s0:r,
s1:n,s2:o,s3:s}=this,i=Nt(t);return i[0]=r,i[1]=n,i[2]=o,i[3]=s,t}digest(){let t=new Uint8Array($t);return this.digestInto(t),this.destroy(),t}},kr=class extends Rn{constructor(t,r){
t=qe(t),ct(t);let n=rc(Be(t));super(n,r),Lt(n)}update(t){t=qe(t),Qe(this);let r=Nt(t),n=t.length%$t,o=Math.floor(t.length/$t);for(let s=0;s<o;s++)this._updateBlock(
Bt(r[s*4+3]),Bt(r[s*4+2]),Bt(r[s*4+1]),Bt(r[s*4+0]));return n&&(qr.set(t.subarray(o*$t)),this._updateBlock(Bt(Dt[3]),Bt(Dt[2]),Bt(Dt[1]),Bt(Dt[0])),Lt(Dt)),this}digestInto(t){
Qe(this),Ur(t,this),this.finished=!0;let{s0:r,s1:n,s2:o,s3:s}=this,i=Nt(t);return i[0]=r,i[1]=n,i[2]=o,i[3]=s,t.reverse()}};function xs(e){let t=(n,o)=>e(o,n.length).
update(qe(n)).digest(),r=e(new Uint8Array(16),0);return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=(n,o)=>e(n,o),t}var Hr=xs((e,t)=>new Rn(e,t)),sc=xs(
(e,t)=>new kr(e,t));var Mr=16,ic=4,Un=new Uint8Array(Mr),cc=283;function Cr(e){return e<<1^cc&-(e>>7)}function ws(e,t){let r=0;for(;t>0;t>>=1)r^=e&-(t&1),e=Cr(e);return r}var ac=(()=>{
let e=new Uint8Array(256);for(let r=0,n=1;r<256;r++,n^=Cr(n))e[r]=n;let t=new Uint8Array(256);t[0]=99;for(let r=0;r<255;r++){let n=e[255-r];n|=n<<8,t[e[r]]=(n^n>>
4^n>>5^n>>6^n>>7^99)&255}return Lt(e),t})();var fc=e=>e<<24|e>>>8,Dr=e=>e<<8|e>>>24;function uc(e,t){if(e.length!==256)throw new Error("Wrong sbox length");let r=new Uint32Array(256).map((f,l)=>t(e[l])),n=r.map(Dr),o=n.map(Dr),s=o.map(Dr),i=new Uint32Array(
256*256),c=new Uint32Array(256*256),a=new Uint16Array(256*256);for(let f=0;f<256;f++)for(let l=0;l<256;l++){let d=f*256+l;i[d]=r[f]^n[l],c[d]=o[f]^s[l],a[d]=e[f]<<
8|e[l]}return{sbox:e,sbox2:a,T0:r,T1:n,T2:o,T3:s,T01:i,T23:c}}var Es=uc(ac,e=>ws(e,3)<<24|e<<16|e<<8|ws(e,2));var dc=(()=>{let e=new Uint8Array(16);for(let t=0,r=1;t<16;t++,r=Cr(r))e[t]=r;return e})();function lc(e){ct(e);let t=e.length;if(![16,24,32].includes(t))throw new Error(
"aes: invalid key size, should be 16, 24 or 32, got "+t);let{sbox2:r}=Es,n=[];Je(e)||n.push(e=Be(e));let o=Nt(e),s=o.length,i=a=>tn(r,a,a,a,a),c=new Uint32Array(
t+28);c.set(o);for(let a=s;a<c.length;a++){let f=c[a-1];a%s===0?f=i(fc(f))^dc[a/s-1]:s>6&&a%s===4&&(f=i(f)),c[a]=c[a-s]^f}return Lt(...n),c}function kn(e,t,r,n,o,s){return e[r<<8&65280|n>>>8&255]^t[o>>>8&65280|s>>>24&255]}function tn(e,t,r,n,o){return e[t&255|r&65280]|e[n>>>16&255|o>>>16&65280]<<16}
function Bs(e,t,r,n,o){let{sbox2:s,T01:i,T23:c}=Es,a=0;t^=e[a++],r^=e[a++],n^=e[a++],o^=e[a++];let f=e.length/4-2;for(let b=0;b<f;b++){let g=e[a++]^kn(i,c,t,r,n,
o),y=e[a++]^kn(i,c,r,n,o,t),p=e[a++]^kn(i,c,n,o,t,r),w=e[a++]^kn(i,c,o,t,r,n);t=g,r=y,n=p,o=w}let l=e[a++]^tn(s,t,r,n,o),d=e[a++]^tn(s,r,n,o,t),u=e[a++]^tn(s,n,
o,t,r),h=e[a++]^tn(s,o,t,r,n);return{s0:l,s1:d,s2:u,s3:h}}function qn(e,t,r,n,o){ct(r,Mr),ct(n),o=gs(n.length,o);let s=r,i=Nt(s),c=ke(s),a=Nt(n),f=Nt(o),l=t?0:12,d=n.length,u=c.getUint32(l,t),{s0:h,s1:b,s2:g,s3:y}=Bs(e,
i[0],i[1],i[2],i[3]);for(let w=0;w+4<=a.length;w+=4)f[w+0]=a[w+0]^h,f[w+1]=a[w+1]^b,f[w+2]=a[w+2]^g,f[w+3]=a[w+3]^y,u=u+1>>>0,c.setUint32(l,u,t),{s0:h,s1:b,s2:g,
s3:y}=Bs(e,i[0],i[1],i[2],i[3]);let p=Mr*Math.floor(a.length/ic);if(p<d){let w=new Uint32Array([h,b,g,y]),m=bs(w);for(let E=p,S=0;E<d;E++,S++)o[E]=n[E]^m[S];Lt(
w)}return o}function hc(e,t,r,n,o){let s=o?o.length:0,i=e.create(r,n.length+s);o&&i.update(o);let c=ys(8*n.length,8*s,t);i.update(n),i.update(c);let a=i.digest();return Lt(
c),a}var vs=ms({blockSize:16,nonceLength:12,tagLength:16,varSizeNonce:!0},function(t,r,n){if(r.length<8)throw new Error("aes/gcm: invalid nonce length");let o=16;
function s(c,a,f){let l=hc(Hr,!1,c,f,n);for(let d=0;d<a.length;d++)l[d]^=a[d];return l}function i(){let c=lc(t),a=Un.slice(),f=Un.slice();if(qn(c,!1,f,f,a),r.length===
12)f.set(r);else{let d=Un.slice(),u=ke(d);Ln(u,8,BigInt(r.length*8),!1);let h=Hr.create(a).update(r).update(d);h.digestInto(f),h.destroy()}let l=qn(c,!1,f,Un);return{
xk:c,authKey:a,counter:f,tagMask:l}}return{encrypt(c){let{xk:a,authKey:f,counter:l,tagMask:d}=i(),u=new Uint8Array(c.length+o),h=[a,f,l,d];Je(c)||h.push(c=Be(c)),
qn(a,!1,l,c,u.subarray(0,c.length));let b=s(f,d,u.subarray(0,u.length-o));return h.push(b),u.set(b,c.length),Lt(...h),u},decrypt(c){let{xk:a,authKey:f,counter:l,
tagMask:d}=i(),u=[a,f,d,l];Je(c)||u.push(c=Be(c));let h=c.subarray(0,-o),b=c.subarray(-o),g=s(f,d,h);if(u.push(g),!ps(g,b))throw new Error("aes/gcm: invalid gha\
sh tag");let y=qn(a,!1,l,h);return Lt(...u),y}}});var ae=BigInt(0),et=BigInt(1),Zr=BigInt(2),bc=BigInt(8);function pc(e,t,r,n){let o=e.sqr(r),s=e.sqr(n),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));
return e.eql(i,c)}function mc(e,t={}){let r=xn("edwards",e,t,t.FpFnLE),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i}=s;Vt(t,{},{uvRatio:"function"});let c=Zr<<BigInt(o.BYTES*8)-
et,a=y=>n.create(y),f=t.uvRatio||((y,p)=>{try{return{isValid:!0,value:n.sqrt(n.div(y,p))}}catch{return{isValid:!1,value:ae}}});if(!pc(n,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(y,p,w=!1){let m=w?et:ae;return an("coordinate "+y,p,m,c),p}function d(y){if(!(y instanceof b))throw new Error("E\
xtendedPoint expected")}let u=oe((y,p)=>{let{X:w,Y:m,Z:E}=y,S=y.is0();p==null&&(p=S?bc:n.inv(E));let A=a(w*p),T=a(m*p),L=n.mul(E,p);if(S)return{x:ae,y:et};if(L!==
et)throw new Error("invZ was invalid");return{x:A,y:T}}),h=oe(y=>{let{a:p,d:w}=s;if(y.is0())throw new Error("bad point: ZERO");let{X:m,Y:E,Z:S,T:A}=y,T=a(m*m),L=a(
E*E),B=a(S*S),_=a(B*B),U=a(T*p),I=a(B*a(U+L)),x=a(_+a(w*a(T*L)));if(I!==x)throw new Error("bad point: equation left != right (1)");let v=a(m*E),N=a(S*A);if(v!==
N)throw new Error("bad point: equation left != right (2)");return!0});class b{constructor(p,w,m,E){this.X=l("x",p),this.Y=l("y",w),this.Z=l("z",m,!0),this.T=l("\
t",E),Object.freeze(this)}static CURVE(){return s}static fromAffine(p){if(p instanceof b)throw new Error("extended point not allowed");let{x:w,y:m}=p||{};return l(
"x",w),l("y",m),new b(w,m,et,a(w*m))}static fromBytes(p,w=!1){let m=n.BYTES,{a:E,d:S}=s;p=$n(re(p,m,"point")),pe(w,"zip215");let A=$n(p),T=p[m-1];A[m-1]=T&-129;
let L=gt(A),B=w?c:n.ORDER;an("point.y",L,ae,B);let _=a(L*L),U=a(_-et),I=a(S*_-E),{isValid:x,value:v}=f(U,I);if(!x)throw new Error("bad point: invalid y coordina\
te");let N=(v&et)===et,H=(T&128)!==0;if(!w&&v===ae&&H)throw new Error("bad point: x=0 and x_0=1");return H!==N&&(v=a(-v)),b.fromAffine({x:v,y:L})}static fromHex(p,w=!1){
return b.fromBytes(z("point",p),w)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(p=8,w=!0){return g.createCache(this,p),w||this.multiply(
Zr),this}assertValidity(){h(this)}equals(p){d(p);let{X:w,Y:m,Z:E}=this,{X:S,Y:A,Z:T}=p,L=a(w*T),B=a(S*E),_=a(m*T),U=a(A*E);return L===B&&_===U}is0(){return this.
equals(b.ZERO)}negate(){return new b(a(-this.X),this.Y,this.Z,a(-this.T))}double(){let{a:p}=s,{X:w,Y:m,Z:E}=this,S=a(w*w),A=a(m*m),T=a(Zr*a(E*E)),L=a(p*S),B=w+m,
_=a(a(B*B)-S-A),U=L+A,I=U-T,x=L-A,v=a(_*I),N=a(U*x),H=a(_*x),Z=a(I*U);return new b(v,N,Z,H)}add(p){d(p);let{a:w,d:m}=s,{X:E,Y:S,Z:A,T}=this,{X:L,Y:B,Z:_,T:U}=p,
I=a(E*L),x=a(S*B),v=a(T*m*U),N=a(A*_),H=a((E+S)*(L+B)-I-x),Z=N-v,O=N+v,R=a(x-w*I),k=a(H*Z),M=a(O*R),C=a(H*R),nt=a(Z*O);return new b(k,M,nt,C)}subtract(p){return this.
add(p.negate())}multiply(p){if(!o.isValidNot0(p))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:w,f:m}=g.cached(this,p,E=>xt(b,E));return xt(
b,[w,m])[0]}multiplyUnsafe(p,w=b.ZERO){if(!o.isValid(p))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return p===ae?b.ZERO:this.is0()||p===et?this:
g.unsafe(this,p,m=>xt(b,m),w)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return g.unsafe(this,s.n).is0()}toAffine(p){return u(this,p)}clearCofactor(){
return i===et?this:this.multiplyUnsafe(i)}toBytes(){let{x:p,y:w}=this.toAffine(),m=n.toBytes(w);return m[m.length-1]|=p&et?128:0,m}toHex(){return X(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(p){
return xt(b,p)}static msm(p,w){return Te(b,o,p,w)}_setWindowSize(p){this.precompute(p)}toRawBytes(){return this.toBytes()}}b.BASE=new b(s.Gx,s.Gy,et,a(s.Gx*s.Gy)),
b.ZERO=new b(ae,et,et,ae),b.Fp=n,b.Fn=o;let g=new Ie(b,o.BITS);return b.BASE.precompute(8),b}var Hn=class{constructor(t){this.ep=t}static fromBytes(t){ve()}static fromHex(t){
ve()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(t){return this.
ep.toAffine(t)}toHex(){return X(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(t){return this.assertSame(t),
this.init(this.ep.add(t.ep))}subtract(t){return this.assertSame(t),this.init(this.ep.subtract(t.ep))}multiply(t){return this.init(this.ep.multiply(t))}multiplyUnsafe(t){
return this.init(this.ep.multiplyUnsafe(t))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(t,r){return this.
init(this.ep.precompute(t,r))}toRawBytes(){return this.toBytes()}};function gc(e,t,r={}){if(typeof t!="function")throw new Error('"hash" function param is requi\
red');Vt(r,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:n}=r,{BASE:o,Fp:s,Fn:i}=e,
c=r.randomBytes||Jt,a=r.adjustScalarBytes||(B=>B),f=r.domain||((B,_,U)=>{if(pe(U,"phflag"),_.length||U)throw new Error("Contexts/pre-hash are not supported");return B});
function l(B){return i.create(gt(B))}function d(B){let _=m.secretKey;B=z("private key",B,_);let U=z("hashed private key",t(B),2*_),I=a(U.slice(0,_)),x=U.slice(_,
2*_),v=l(I);return{head:I,prefix:x,scalar:v}}function u(B){let{head:_,prefix:U,scalar:I}=d(B),x=o.multiply(I),v=x.toBytes();return{head:_,prefix:U,scalar:I,point:x,
pointBytes:v}}function h(B){return u(B).pointBytes}function b(B=Uint8Array.of(),..._){let U=V(..._);return l(t(f(U,z("context",B),!!n)))}function g(B,_,U={}){B=
z("message",B),n&&(B=n(B));let{prefix:I,scalar:x,pointBytes:v}=u(_),N=b(U.context,I,B),H=o.multiply(N).toBytes(),Z=b(U.context,H,v,B),O=i.create(N+Z*x);if(!i.isValid(
O))throw new Error("sign failed: invalid s");let R=V(H,i.toBytes(O));return re(R,m.signature,"result")}let y={zip215:!0};function p(B,_,U,I=y){let{context:x,zip215:v}=I,
N=m.signature;B=z("signature",B,N),_=z("message",_),U=z("publicKey",U,m.publicKey),v!==void 0&&pe(v,"zip215"),n&&(_=n(_));let H=N/2,Z=B.subarray(0,H),O=gt(B.subarray(
H,N)),R,k,M;try{R=e.fromBytes(U,v),k=e.fromBytes(Z,v),M=o.multiplyUnsafe(O)}catch{return!1}if(!v&&R.isSmallOrder())return!1;let C=b(x,k.toBytes(),R.toBytes(),_);
return k.add(R.multiplyUnsafe(C)).subtract(M).clearCofactor().is0()}let w=s.BYTES,m={secretKey:w,publicKey:w,signature:2*w,seed:w};function E(B=c(m.seed)){return re(
B,m.seed,"seed")}function S(B){let _=L.randomSecretKey(B);return{secretKey:_,publicKey:h(_)}}function A(B){return kt(B)&&B.length===i.BYTES}function T(B,_){try{
return!!e.fromBytes(B,_)}catch{return!1}}let L={getExtendedPublicKey:u,randomSecretKey:E,isValidSecretKey:A,isValidPublicKey:T,toMontgomery(B){let{y:_}=e.fromBytes(
B),U=m.publicKey,I=U===32;if(!I&&U!==57)throw new Error("only defined for 25519 and 448");let x=I?s.div(et+_,et-_):s.div(_-et,_+et);return s.toBytes(x)},toMontgomerySecret(B){
let _=m.secretKey;re(B,_);let U=t(B.subarray(0,_));return a(U).subarray(0,_)},randomPrivateKey:E,precompute(B=8,_=e.BASE){return _.precompute(B,!1)}};return Object.
freeze({keygen:S,getPublicKey:h,sign:g,verify:p,utils:L,Point:e,lengths:m})}function yc(e){let t={a:e.a,d:e.d,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=ut(
t.n,e.nBitLength,!0),o={Fp:r,Fn:n,uvRatio:e.uvRatio},s={randomBytes:e.randomBytes,adjustScalarBytes:e.adjustScalarBytes,domain:e.domain,prehash:e.prehash,mapToCurve:e.
mapToCurve};return{CURVE:t,curveOpts:o,hash:e.hash,eddsaOpts:s}}function xc(e,t){let r=t.Point;return Object.assign({},t,{ExtendedPoint:r,CURVE:e,nBitLength:r.Fn.
BITS,nByteLength:r.Fn.BYTES})}function Ss(e){let{CURVE:t,curveOpts:r,hash:n,eddsaOpts:o}=yc(e),s=mc(t,r),i=gc(s,n,o);return xc(e,i)}var wc=BigInt(0),Qt=BigInt(1),_s=BigInt(2),Jf=BigInt(3),Bc=BigInt(5),Ec=BigInt(8),He=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
en={p:He,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Ec,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function vc(e){let t=BigInt(10),r=BigInt(20),n=BigInt(40),o=BigInt(80),
s=He,c=e*e%s*e%s,a=At(c,_s,s)*c%s,f=At(a,Qt,s)*e%s,l=At(f,Bc,s)*f%s,d=At(l,t,s)*l%s,u=At(d,r,s)*d%s,h=At(u,n,s)*u%s,b=At(h,o,s)*h%s,g=At(b,o,s)*h%s,y=At(g,t,s)*
l%s;return{pow_p_5_8:At(y,_s,s)*e%s,b2:c}}function Sc(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}var Gr=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function Fr(e,t){let r=He,n=j(t*t*t,r),o=j(n*n*t,r),s=vc(e*o).pow_p_5_8,i=j(e*n*s,r),c=j(t*i*i,r),a=i,f=j(i*Gr,r),l=c===e,d=c===
j(-e,r),u=c===j(-e*Gr,r);return l&&(i=a),(d||u)&&(i=f),Kt(i,r)&&(i=j(-i,r)),{isValid:l||d,value:i}}var fe=ut(en.p,{isLE:!0}),_c=ut(en.n,{isLE:!0}),Oc={...en,Fp:fe,
hash:sn,adjustScalarBytes:Sc,uvRatio:Fr},Et=Ss(Oc);var Pr=Gr,Ac=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),Ic=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),Tc=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),Nc=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),Os=e=>Fr(Qt,e),Lc=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),Vr=e=>Et.Point.
Fp.create(gt(e)&Lc);function As(e){let{d:t}=en,r=He,n=p=>fe.create(p),o=n(Pr*e*e),s=n((o+Qt)*Tc),i=BigInt(-1),c=n((i-t*o)*n(o+t)),{isValid:a,value:f}=Fr(s,c),l=n(
f*e);Kt(l,r)||(l=n(-l)),a||(f=l),a||(i=o);let d=n(i*(o-Qt)*Nc-c),u=f*f,h=n((f+f)*c),b=n(d*Ac),g=n(Qt-u),y=n(Qt+u);return new Et.Point(n(h*y),n(g*b),n(b*y),n(h*g))}
function Rc(e){Y(e,64);let t=Vr(e.subarray(0,32)),r=As(t),n=Vr(e.subarray(32,64)),o=As(n);return new Mt(r.add(o))}var Mt=class e extends Hn{constructor(t){super(
t)}static fromAffine(t){return new e(Et.Point.fromAffine(t))}assertSame(t){if(!(t instanceof e))throw new Error("RistrettoPoint expected")}init(t){return new e(
t)}static hashToCurve(t){return Rc(z("ristrettoHash",t,64))}static fromBytes(t){Y(t,32);let{a:r,d:n}=en,o=He,s=E=>fe.create(E),i=Vr(t);if(!K(fe.toBytes(i),t)||Kt(
i,o))throw new Error("invalid ristretto255 encoding 1");let c=s(i*i),a=s(Qt+r*c),f=s(Qt-r*c),l=s(a*a),d=s(f*f),u=s(r*n*l-d),{isValid:h,value:b}=Os(s(u*d)),g=s(b*
f),y=s(b*g*u),p=s((i+i)*g);Kt(p,o)&&(p=s(-p));let w=s(a*y),m=s(p*w);if(!h||Kt(m,o)||w===wc)throw new Error("invalid ristretto255 encoding 2");return new e(new Et.
Point(p,w,Qt,m))}static fromHex(t){return e.fromBytes(z("ristrettoHex",t,32))}static msm(t,r){return Te(e,Et.Point.Fn,t,r)}toBytes(){let{X:t,Y:r,Z:n,T:o}=this.ep,
s=He,i=y=>fe.create(y),c=i(i(n+r)*i(n-r)),a=i(t*r),f=i(a*a),{value:l}=Os(i(c*f)),d=i(l*c),u=i(l*a),h=i(d*u*o),b;if(Kt(o*h,s)){let y=i(r*Pr),p=i(t*Pr);t=y,r=p,b=
i(d*Ic)}else b=u;Kt(t*h,s)&&(r=i(-r));let g=i((n-r)*b);return Kt(g,s)&&(g=i(-g)),fe.toBytes(g)}equals(t){this.assertSame(t);let{X:r,Y:n}=this.ep,{X:o,Y:s}=t.ep,
i=f=>fe.create(f),c=i(r*s)===i(n*o),a=i(n*s)===i(r*o);return c||a}is0(){return this.equals(e.ZERO)}};Mt.BASE=new Mt(Et.Point.BASE);Mt.ZERO=new Mt(Et.Point.ZERO);
Mt.Fp=fe;Mt.Fn=_c;var Uc={Point:Mt};var Dn="abad/sealed/v1",Kr="abad/envelope/v1",jr=8,kc=32,zr=96,qc=16,Hc=64,Is=64,Ts=128,Dc={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},Ct=class extends Error{name="Shut";constructor(t){super(Dc[t]),this.reason=t}},Mn=e=>Q(e.bytes).subarray(
0,jr),Ns=e=>Math.max(Is,2**(32-Math.clz32(e))),Ls=e=>$("abad/opened/v1",e),Rs=(e,t,r,n)=>vs(Q("abad/kem/v1",e.subarray(-zr),_r(It.pairing(t,r))),new Uint8Array(
12),$(e,n));function Us(e,t,r,n,o){let s=On(),i=$(o),c=new Uint8Array(Ns(i.length));return c.set(i),c[i.length]=Ts,e=$(e,Or(It.G2.Point.BASE,s).toBytes(!0)),$(e,
Rs(e,Or(_n(r),s),t.point,n).encrypt(c))}function ks(e,t,r){let n=e.length-r-zr-qc;if(!K(e.subarray(0,t.length),$(t))||n<Is||n!==Ns(n-1))throw new Ct("malformed")}
function qs(e,t,r,n){let o=$(e.subarray(0,t+zr)),s=Sr(o.subarray(t)),i=vr(r);if(!s||!i)throw new Ct("garbled");let c;try{c=Rs(o,i,s,n).decrypt(e.subarray(o.length))}catch{
throw new Ct("garbled")}let a=c.findLastIndex(f=>f!==0);if(c[a]!==Ts)throw new Ct("garbled");return c.slice(0,a)}function Mc(e,t,r){let{Point:n}=Et,o=r.subarray(
0,32),s=n.Fn.create(gt(sn($(o,e,t))));try{return K(n.BASE.multiplyUnsafe(gt(r.subarray(32))).subtract(n.fromBytes($(e),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function Yr(e){let t=Dn.length+jr,r=t+Wt,n=r+kc,o=e.subarray(0,-Hc);ks(o,Dn,n);let s=o.subarray(r,n);if(!Mc(s,o,e.subarray(o.length)))throw new Ct("fo\
rged");return{keyID:o.subarray(Dn.length,t),id:o.subarray(t,r),message:Ls(s),open:i=>qs(o,n,i,ht)}}function Cc(e,t,r){let n=bt(e),o=Ot(t);if(o?.length!==Wt)throw new TypeError(
"an id has 32 hexadecimal digits");let s=Et.utils.randomSecretKey(),i=Et.getPublicKey(s),c=Us($(Dn,Mn(n),o,i),n,Ls(i),ht,r);return $(c,Et.sign(c,s))}var Zc=(e,t)=>Yr(
e).open(Ot(t)??ht);function Gc(e,t,r,n){let o=bt(e);return Us($(Kr,Mn(o)),o,We(t),r,n)}function Pc(e,t,r){let n=Kr.length+jr;return ks(e,Kr,n),qs(e,n,Ot(t)??ht,
r)}var Vc=(e,t,r)=>bt(e).signed(We(t),Ot(r)??ht);function Fc(e,t){let{bytes:r,point:n}=bt(e),o=We(t);return{key:r.slice(),message:o,pairing:It.pairing(_n(o),n)}}var Cn=fn(32),Kc=Ft({header:bn,certificate:pt,digest:mt,place:Cn,leaves:Cn,path:Oe(mt),record:Cn,begin:Cn,countSlice:pt,endsSlice:pt,recordSlice:pt,skip:pt,links:Ar},
{path:[],skip:ht,links:[]});function Hs(e,t){let r=t.integer("block"),n=t.integer("index"),o=t.hex("id",Wt),s=t.base64("value"),i=t.string("key"),c=t.base64("in\
dex_proof"),a=_e(Kc,t.base64("proof"),"encoding"),{header:f,certificate:l}=a;D(f.height===BigInt(r),"block","the proof is of another block"),D(a.place<a.leaves&&
a.leaves<=hn,"batch","no block has such a place");let d=ln(mn(a),a.place,a.leaves,a.path);D(d&&K(d,f.root),"batch","the path does not lead to the block's root"),
D(!Rr(a.skip,a.record),"taken","the block has skipped this record");let u=fs(a);D(K(u.subarray(0,Wt),o)&&K(u.subarray(Wt),s),"value","the proof is of another id\
 or value");let h=c.length>0;D(n<f.values,"index","the block has fewer values"),D(!h||ls(a,c)===n,"index","the value has another index");let b=pn(f),g={named:i,
message:b,certificate:l},{key:y,earlier:p}=Ir(e,a.links,g);if(i!==""&&i!==y.hex)throw Xe("the proof names a key that does not follow from the trusted one",y,g);
return D(y.signed(b,l),"certificate","the block is not signed by this key"),{proved:{block:r,index:n,indexProved:h,id:X(o),value:s,time:new Date(Number(f.time)),
hash:X(Q(f.encoded)),key:y.hex},keyOfEra:p.find(({era:m})=>m>=f.era)?.key??y}}var jc=(e,t)=>Hs(bt(e),new Tt(t)).proved;function zc(e,t){let r=bt(e),n=new Tt(t),
o=n.hex("opening"),{proved:s,keyOfEra:i}=Hs(r,n);try{let c=Yr(s.value);return D(X(c.id)===s.id,"opening","the value is sealed for another id"),K(c.keyID,Mn(i))?
(D(i.signed(c.message,o),"opening","the opening is not the cluster's signature for this value"),{...s,text:c.open(o)}):{...s,text:null}}catch(c){throw c instanceof
Ct?new Ut("opening","the value does not open: "+c.message):c}}export{Ut as ProofError,Ct as Shut,It as bls12_381,Vc as certifies,_r as encodePairing,Fc as lockOf,Pc as openEnvelope,Zc as openValue,On as randomScalar,Uc as ristretto255,
Gc as sealTo,Cc as sealValue,Gi as verifyAttestation,Pi as verifyBeacon,Zi as verifyDecision,Ci as verifyEras,zc as verifyText,jc as verifyValue};
