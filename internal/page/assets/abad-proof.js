/*! abad-proof, under the Apache License 2.0. Generated from js/src by make bundle; do not edit. It contains:

@noble/ciphers 2.5.0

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

@noble/curves 1.9.8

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

@noble/hashes 1.8.2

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
var Ht=class extends Error{name="ProofError";otherSigner=!1;constructor(t,r){super(`step ${t}: ${r}`),this.step=t,this.reason=r}};function A(e,t,r){if(!e)throw new Ht(
t,r)}function vt(e,t){let[r,n,o]=e;if(!(t<=1&&Number.isInteger(n)&&(Array.isArray(o)?o[n]===r:r===void 0&&o===void 0))&&[...e].slice(t).some(i=>i!==void 0))throw new TypeError(
`too many arguments: this call takes ${t>0?`at most ${t}`:"none"}`)}function rs(e){return e===null||Object.hasOwn(e,"isPrototypeOf")?[]:[...Object.entries(Object.
getOwnPropertyDescriptors(e)).filter(([,{enumerable:r,get:n}])=>r||n).map(([r])=>r),...rs(Object.getPrototypeOf(e))]}function Yn(e,t){let r=Object.keys(t).join(
", "),n={};if(!/^\[object (Object|Module)\]$/.test(Object.prototype.toString.call(e)))throw new TypeError(`the options are not a plain object like {${r}}`);for(let o of new Set(
rs(Object(e)))){if(!Object.hasOwn(t,o))throw new TypeError(`unknown option${/^\w{1,20}$/.test(o)?" "+o:""}: this call takes ${r}`);let s=Object(e)[o],i=s===void 0?
void 0:t[o](s,o);i!==void 0&&(n[o]=i)}return n}var Ee=e=>(t,r)=>t===null?void 0:e(t,r),os=Ee((e,t)=>{if(typeof e!="boolean")throw new TypeError(`${t} is neither\
 true nor false`);return e}),T0=Ee((e,t)=>{let{aborted:r,addEventListener:n}=Object(e);if(typeof r!="boolean"||typeof n!="function")throw new TypeError(`${t} is\
 not an AbortSignal`);return e}),Be=e=>(t,r)=>{if(!Number.isSafeInteger(t)||Number(t)<e)throw new TypeError(`${r} is not an integer from ${e} on`);return t},Zf=/^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d)?)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)?)?$/i,
Ff=1e11;function Vf(e){let[,t,r,n="",o=""]=Zf.exec(e)??[];if(!t){let i=new Date(e);return e===i.toUTCString()||e===i.toString()?i.getTime():NaN}if(new Date(t).getUTCDate()!==
Number(t.slice(-2)))return NaN;let s=Number(n.slice(0,3).padEnd(3,"0"))+Number(/[1-9]/.test(n.slice(3)));return Date.parse(r?`${t}T${r}${o.toUpperCase()}`:t)+s}
var En=Ee((e,t)=>{let r=NaN;typeof e=="string"?r=Vf(e.trim()):typeof e=="number"&&(e===0||e>=Ff)?r=e:Object.prototype.toString.call(e)==="[object Date]"&&(r=Number(
e));let n=new Date(r),o=n.getUTCFullYear();if(!(o>=0&&o<=9999))throw new TypeError(`${t} is not a valid Date, Unix milliseconds, or a text like "2027-01-31" or \
"2027-01-31T12:00:00Z"`);return n});var Fe=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function se(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function Pr(e){if(!Number.isSafeInteger(e)||e<0)throw new Error(
"positive integer expected, got "+e)}function Bt(e,...t){if(!se(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("\
Uint8Array expected of length "+t+", got length="+e.length)}function jr(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function is(e,t){Bt(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function Ve(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function Wn(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function Ut(e,t){return e<<32-t|
e>>>t}var fs=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Kf=Array.from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function pt(e){
if(Bt(e),fs)return e.toHex();let t="";for(let r=0;r<e.length;r++)t+=Kf[e[r]];return t}var ue={_0:48,_9:57,A:65,F:70,a:97,f:102};function ss(e){if(e>=ue._0&&e<=ue.
_9)return e-ue._0;if(e>=ue.A&&e<=ue.F)return e-(ue.A-10);if(e>=ue.a&&e<=ue.f)return e-(ue.a-10)}function Ke(e){if(typeof e!="string")throw new Error("hex string\
 expected, got "+typeof e);if(fs)return Uint8Array.fromHex(e);let t=e.length,r=t/2;if(t%2)throw new Error("hex string expected, got unpadded hex of length "+t);
let n=new Uint8Array(r);for(let o=0,s=0;o<r;o++,s+=2){let i=ss(e.charCodeAt(s)),f=ss(e.charCodeAt(s+1));if(i===void 0||f===void 0){let c=e[s]+e[s+1];throw new Error(
'hex string expected, got non-hex character "'+c+'" at index '+s)}n[o]=i*16+f}return n}function ie(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function Gr(e){return typeof e=="string"&&(e=ie(e)),Bt(e),e}function it(...e){let t=0;for(let n=0;n<e.length;n++){let o=e[n];Bt(o),t+=o.length}let r=new Uint8Array(t);for(let n=0,o=0;n<e.length;n++){let s=e[n];r.set(s,o),
o+=s.length}return r}var Xn=class{};function Zr(e){let t=n=>e().update(Gr(n)).digest(),r=e();return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=()=>e(),t}function Se(e=32){if(Fe&&typeof Fe.getRandomValues=="function")return Fe.getRandomValues(new Uint8Array(e));if(Fe&&typeof Fe.randomBytes=="function")return Uint8Array.
from(Fe.randomBytes(e));throw new Error("crypto.getRandomValues must be defined")}function zf(e,t,r,n){if(typeof e.setBigUint64=="function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),f=Number(r&s),c=n?
4:0,u=n?0:4;e.setUint32(t+c,i,n),e.setUint32(t+u,f,n)}function cs(e,t,r){return e&t^~e&r}function as(e,t,r){return e&t^e&r^t&r}var Bn=class extends Xn{constructor(t,r,n,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=t,this.outputLen=r,this.padOffset=n,this.isLE=o,this.buffer=new Uint8Array(t),
this.view=Wn(this.buffer)}update(t){jr(this),t=Gr(t),Bt(t);let{view:r,buffer:n,blockLen:o}=this,s=t.length;for(let i=0;i<s;){let f=Math.min(o-this.pos,s-i);if(f===
o){let c=Wn(t);for(;o<=s-i;i+=o)this.process(c,i);continue}n.set(t.subarray(i,i+f),this.pos),this.pos+=f,i+=f,this.pos===o&&(this.process(r,0),this.pos=0)}return this.
length+=t.length,this.roundClean(),this}digestInto(t){jr(this),is(t,this),this.finished=!0;let{buffer:r,view:n,blockLen:o,isLE:s}=this,{pos:i}=this;r[i++]=128,Ve(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(n,0),i=0);for(let d=i;d<o;d++)r[d]=0;zf(n,o-8,BigInt(this.length*8),s),this.process(n,0);let f=Wn(t),
c=this.outputLen;if(c%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let u=c/4,l=this.get();if(u>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let d=0;d<u;d++)f.setUint32(4*d,l[d],s)}digest(){let{buffer:t,outputLen:r}=this;this.digestInto(t);let n=t.slice(0,r);return this.destroy(),
n}_cloneInto(t){t||(t=new this.constructor),t.set(...this.get());let{blockLen:r,buffer:n,length:o,finished:s,destroyed:i,pos:f}=this;return t.destroyed=i,t.finished=
s,t.length=o,t.pos=f,o%r&&t.buffer.set(n),t}clone(){return this._cloneInto()}},le=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var Nt=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var Qn=BigInt(4294967295),us=BigInt(32);function $f(e,t=!1){return t?{h:Number(e&Qn),l:Number(e>>us&Qn)}:{h:Number(e>>us&Qn)|0,l:Number(e&Qn)|0}}function ls(e,t=!1){
let r=e.length,n=new Uint32Array(r),o=new Uint32Array(r);for(let s=0;s<r;s++){let{h:i,l:f}=$f(e[s],t);[n[s],o[s]]=[i,f]}return[n,o]}var Fr=(e,t,r)=>e>>>r,Vr=(e,t,r)=>e<<32-r|t>>>r,ze=(e,t,r)=>e>>>r|t<<32-r,$e=(e,t,r)=>e<<32-r|t>>>r,Sn=(e,t,r)=>e<<64-r|t>>>r-32,vn=(e,t,r)=>e>>>r-32|t<<64-r;function fe(e,t,r,n){let o=(t>>>0)+(n>>>0);return{h:e+r+(o/2**32|0)|0,l:o|0}}var ds=(e,t,r)=>(e>>>0)+(t>>>0)+(r>>>0),hs=(e,t,r,n)=>t+r+n+(e/2**32|0)|0,xs=(e,t,r,n)=>(e>>>
0)+(t>>>0)+(r>>>0)+(n>>>0),ps=(e,t,r,n,o)=>t+r+n+o+(e/2**32|0)|0,bs=(e,t,r,n,o)=>(e>>>0)+(t>>>0)+(r>>>0)+(n>>>0)+(o>>>0),ms=(e,t,r,n,o,s)=>t+r+n+o+s+(e/2**32|0)|
0;var Xf=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),ve=new Uint32Array(64),Kr=class extends Bn{constructor(t=32){super(64,t,8,!1),this.A=le[0]|0,this.B=le[1]|
0,this.C=le[2]|0,this.D=le[3]|0,this.E=le[4]|0,this.F=le[5]|0,this.G=le[6]|0,this.H=le[7]|0}get(){let{A:t,B:r,C:n,D:o,E:s,F:i,G:f,H:c}=this;return[t,r,n,o,s,i,f,
c]}set(t,r,n,o,s,i,f,c){this.A=t|0,this.B=r|0,this.C=n|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=f|0,this.H=c|0}process(t,r){for(let d=0;d<16;d++,r+=4)ve[d]=t.getUint32(
r,!1);for(let d=16;d<64;d++){let a=ve[d-15],h=ve[d-2],x=Ut(a,7)^Ut(a,18)^a>>>3,b=Ut(h,17)^Ut(h,19)^h>>>10;ve[d]=b+ve[d-7]+x+ve[d-16]|0}let{A:n,B:o,C:s,D:i,E:f,F:c,
G:u,H:l}=this;for(let d=0;d<64;d++){let a=Ut(f,6)^Ut(f,11)^Ut(f,25),h=l+a+cs(f,c,u)+Xf[d]+ve[d]|0,b=(Ut(n,2)^Ut(n,13)^Ut(n,22))+as(n,o,s)|0;l=u,u=c,c=f,f=i+h|0,
i=s,s=o,o=n,n=h+b|0}n=n+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,f=f+this.E|0,c=c+this.F|0,u=u+this.G|0,l=l+this.H|0,this.set(n,o,s,i,f,c,u,l)}roundClean(){
Ve(ve)}destroy(){this.set(0,0,0,0,0,0,0,0),Ve(this.buffer)}};var ys=ls(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(e=>BigInt(e))),Wf=ys[0],Qf=ys[1],_e=new Uint32Array(80),Ae=new Uint32Array(
80),zr=class extends Bn{constructor(t=64){super(128,t,16,!1),this.Ah=Nt[0]|0,this.Al=Nt[1]|0,this.Bh=Nt[2]|0,this.Bl=Nt[3]|0,this.Ch=Nt[4]|0,this.Cl=Nt[5]|0,this.
Dh=Nt[6]|0,this.Dl=Nt[7]|0,this.Eh=Nt[8]|0,this.El=Nt[9]|0,this.Fh=Nt[10]|0,this.Fl=Nt[11]|0,this.Gh=Nt[12]|0,this.Gl=Nt[13]|0,this.Hh=Nt[14]|0,this.Hl=Nt[15]|0}get(){
let{Ah:t,Al:r,Bh:n,Bl:o,Ch:s,Cl:i,Dh:f,Dl:c,Eh:u,El:l,Fh:d,Fl:a,Gh:h,Gl:x,Hh:b,Hl:p}=this;return[t,r,n,o,s,i,f,c,u,l,d,a,h,x,b,p]}set(t,r,n,o,s,i,f,c,u,l,d,a,h,x,b,p){
this.Ah=t|0,this.Al=r|0,this.Bh=n|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=f|0,this.Dl=c|0,this.Eh=u|0,this.El=l|0,this.Fh=d|0,this.Fl=a|0,this.Gh=h|0,this.
Gl=x|0,this.Hh=b|0,this.Hl=p|0}process(t,r){for(let y=0;y<16;y++,r+=4)_e[y]=t.getUint32(r),Ae[y]=t.getUint32(r+=4);for(let y=16;y<80;y++){let E=_e[y-15]|0,S=Ae[y-
15]|0,U=ze(E,S,1)^ze(E,S,8)^Fr(E,S,7),L=$e(E,S,1)^$e(E,S,8)^Vr(E,S,7),j=_e[y-2]|0,k=Ae[y-2]|0,v=ze(j,k,19)^Sn(j,k,61)^Fr(j,k,6),N=$e(j,k,19)^vn(j,k,61)^Vr(j,k,6),
O=xs(L,N,Ae[y-7],Ae[y-16]),g=ps(O,U,v,_e[y-7],_e[y-16]);_e[y]=g|0,Ae[y]=O|0}let{Ah:n,Al:o,Bh:s,Bl:i,Ch:f,Cl:c,Dh:u,Dl:l,Eh:d,El:a,Fh:h,Fl:x,Gh:b,Gl:p,Hh:m,Hl:w}=this;
for(let y=0;y<80;y++){let E=ze(d,a,14)^ze(d,a,18)^Sn(d,a,41),S=$e(d,a,14)^$e(d,a,18)^vn(d,a,41),U=d&h^~d&b,L=a&x^~a&p,j=bs(w,S,L,Qf[y],Ae[y]),k=ms(j,m,E,U,Wf[y],
_e[y]),v=j|0,N=ze(n,o,28)^Sn(n,o,34)^Sn(n,o,39),O=$e(n,o,28)^vn(n,o,34)^vn(n,o,39),g=n&s^n&f^s&f,B=o&i^o&c^i&c;m=b|0,w=p|0,b=h|0,p=x|0,h=d|0,x=a|0,{h:d,l:a}=fe(
u|0,l|0,k|0,v|0),u=f|0,l=c|0,f=s|0,c=i|0,s=n|0,i=o|0;let _=ds(v,O,B);n=hs(_,k,N,g),o=_|0}({h:n,l:o}=fe(this.Ah|0,this.Al|0,n|0,o|0)),{h:s,l:i}=fe(this.Bh|0,this.
Bl|0,s|0,i|0),{h:f,l:c}=fe(this.Ch|0,this.Cl|0,f|0,c|0),{h:u,l}=fe(this.Dh|0,this.Dl|0,u|0,l|0),{h:d,l:a}=fe(this.Eh|0,this.El|0,d|0,a|0),{h,l:x}=fe(this.Fh|0,this.
Fl|0,h|0,x|0),{h:b,l:p}=fe(this.Gh|0,this.Gl|0,b|0,p|0),{h:m,l:w}=fe(this.Hh|0,this.Hl|0,m|0,w|0),this.set(n,o,s,i,f,c,u,l,d,a,h,x,b,p,m,w)}roundClean(){Ve(_e,Ae)}destroy(){
Ve(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var _n=Zr(()=>new Kr);var Ye=Zr(()=>new zr);var Yr=BigInt(0),Jn=BigInt(1);function Xe(e,t=""){if(typeof e!="boolean"){let r=t&&`"${t}"`;throw new Error(r+"expected boolean, got type="+typeof e)}return e}function Oe(e,t,r=""){let n=se(
e),o=e?.length,s=t!==void 0;if(!n||s&&o!==t){let i=r&&`"${r}" `,f=s?` of length ${t}`:"",c=n?`length=${o}`:`type=${typeof e}`;throw new Error(i+"expected Uint8A\
rray"+f+", got "+c)}return e}function gs(e){if(typeof e!="string")throw new Error("hex string expected, got "+typeof e);return e===""?Yr:BigInt("0x"+e)}function Rt(e){return gs(pt(e))}function Ct(e){
return Bt(e),gs(pt(Uint8Array.from(e).reverse()))}function St(e,t){return Ke(e.toString(16).padStart(t*2,"0"))}function Xr(e,t){return St(e,t).reverse()}function Et(e,t,r){let n;if(typeof t=="string")try{n=Ke(t)}catch(s){throw new Error(e+" must be hex string or Uint8Array, cause: "+s)}else if(se(t))n=Uint8Array.
from(t);else throw new Error(e+" must be hex string or Uint8Array");let o=n.length;if(typeof r=="number"&&o!==r)throw new Error(e+" of length "+r+" expected, go\
t "+o);return n}function et(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}function Wr(e){return Uint8Array.from(
e)}var $r=e=>typeof e=="bigint"&&Yr<=e;function Qr(e,t,r){return $r(e)&&$r(t)&&$r(r)&&t<=e&&e<r}function tr(e,t,r,n){if(!Qr(t,r,n))throw new Error("expected valid "+
e+": "+r+" <= n < "+n+", got "+t)}function Ie(e){let t;for(t=0;e>Yr;e>>=Jn,t+=1);return t}function ws(e,t){return e>>BigInt(t)&Jn}var Jt=e=>(Jn<<BigInt(e))-Jn;function Es(e){return typeof e=="function"&&Number.isSafeInteger(e.outputLen)}function de(e,t,r={}){if(!e||typeof e!="object")throw new Error("expected valid op\
tions object");function n(o,s,i){let f=e[o];if(i&&f===void 0)return;let c=typeof f;if(c!==s||f===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${c}`)}Object.entries(t).forEach(([o,s])=>n(o,s,!1)),Object.entries(r).forEach(([o,s])=>n(o,s,!0))}var on=()=>{throw new Error("not implemented")};function ke(e){
let t=new WeakMap;return(r,...n)=>{let o=t.get(r);if(o!==void 0)return o;let s=e(r,...n);return t.set(r,s),s}}var _t=new Uint8Array,$=(...e)=>it(...e.map(t=>typeof t=="string"?ie(t):t)),ot=(...e)=>_n($(...e)),Yt=e=>new DataView(e.buffer,e.byteOffset,e.length);function Te(e){
let t=new Uint8Array(8);return Yt(t).setBigUint64(0,BigInt(e)),t}function te(e){try{return Ke(e)}catch{return null}}function Ne(e){let r="";for(let n=0;n<e.length;n+=
12288)r+=btoa(String.fromCharCode(...e.subarray(n,n+12288)));return r}var Bs=new Int8Array(128).fill(-1);[..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwx\
yz0123456789+/"].forEach((e,t)=>Bs[e.charCodeAt(0)]=t);function Le(e){if(e.length%4!==0)return null;let t=e.length-(e.endsWith("==")?2:e.endsWith("=")?1:0),r=new Uint8Array(
Math.floor(t*3/4));for(let n=0,o=0,s=0,i=0;n<t;n++){let f=Bs[e.charCodeAt(n)]??-1;if(f<0)return null;s=s<<6|f,(i+=6)>=8&&(r[o++]=s>>(i-=8))}return r}var Jf=16<<20,_s=65536,to=0,Ss=1,tc=2,ec=4,nc=5,rc=244,oc=245,As=246,vs=32,eo="a later format, which needs a newer checker",Jr=class{at=0;constructor(t,r){this.
data=t,this.step=r}need(t,r){t||A(!1,this.step,`CBOR at byte ${this.at}: ${r}`)}accept(t){return this.data[this.at]!==t?!1:(this.at++,!0)}skip(t){this.need(t<=this.
data.length-this.at,"cut short"),this.at+=Number(t)}head(t){this.skip(1);let r=this.data[this.at-1],n=r&31;if(this.need(r>>5===t&&n<28,"wrong type"),n<24)return n;
let o=1<<n-24;this.skip(o);let s=0n;for(let i=this.at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer t\
han needed"),o===8?s:Number(s)}elements(t){let r=this.accept(As)?0:this.head(ec);return this.need(r<=t,"too many elements"),Number(r)}};function zt(e,t,r){let n=new Jr(
t,r);n.need(t.length<=Jf,"more than 16 MiB");let o=e(n);return n.need(n.at===t.length,"bytes are left over"),o}var Ue=e=>BigInt(e.head(to)),er=e=>t=>{let r=t.head(
to);return t.need(r<2**e,"a number is too large"),Number(r)};function Os(e){return e.accept(oc)?!0:(e.need(e.accept(rc),"wrong type"),!1)}function At(e){if(e.accept(
As))return _t;let t=e.head(tc),r=e.at;return e.skip(t),e.data.subarray(r,e.at)}function qt(e){let t=At(e);return e.need(t.length===32,"a hash does not have 32 b\
ytes"),t}function Is(e){let t=qt(e);return e.need(t.some(Boolean),"a hash is zero and not left out"),t}var ee=(e,t=_s)=>r=>{let n=[];for(let o=r.elements(t);o>0;o--)
n.push(e(r));return n};function ks(e){for(let t=e.elements(_s);t>0;t--)e.need(e.head(e.data[e.at]>>5===Ss?Ss:to)<2**63,"a number is too large")}var sc=e=>!e||typeof e==
"object"&&"length"in e&&e.length===0;function Ft(e,t={}){let r=Object.entries(e);return n=>{let o=n.at,s={},i=Number(n.head(nc));return r.forEach(([f,c],u)=>{i>
0&&n.accept(f==="format"?vs:u)?(i--,s[f]=c(n),f in t&&n.need(!sc(s[f]),`${f} is empty and not left out`)):(f in t||n.need(!1,`${f} is missing`),s[f]=t[f])}),n.need(
i===0,n.data[n.at]===vs?eo:"unknown key"),s.encoded=n.data.subarray(o,n.at),s}}var or=4096,qe=Ft({version:er(16),cluster:qt,era:Ue,height:Ue,previous:qt,time:Ue,accepted:ks,root:qt,values:Ue,roster:qt,next:Is,last:Os},{next:_t,last:!1}),sr=e=>$(
"abad/block/v1",ot(e.encoded)),ir=({digest:e,skip:t})=>t.length===0?e:ot(e,t),fr=e=>ot(Uint8Array.of(0),e),An=(e,t)=>ot(Uint8Array.of(1),e,t),Ts=e=>2**(31-Math.
clz32(e-1));function nr(e){if(e.length===1)return fr(e[0]);let t=Ts(e.length);return An(nr(e.slice(0,t)),nr(e.slice(t)))}function rr(e,t,r,n){if(r===1)return n.
length===0?fr(e):null;if(n.length===0)return null;let o=Ts(r),s=n[n.length-1],i=n.slice(0,-1),f=t<o?rr(e,t,o,i):rr(e,t-o,r-o,i);return f&&(t<o?An(f,s):An(s,f))}var Pt=BigInt(0),It=BigInt(1),We=BigInt(2),Ls=BigInt(3),Us=BigInt(4),Rs=BigInt(5),ic=BigInt(7),qs=BigInt(8),fc=BigInt(9),Ds=BigInt(16);function yt(e,t){let r=e%
t;return r>=Pt?r:t+r}function ne(e,t,r){let n=e;for(;t-- >Pt;)n*=n,n%=r;return n}function Ns(e,t){if(e===Pt)throw new Error("invert: expected non-zero number");if(t<=Pt)throw new Error(
"invert: expected positive modulus, got "+t);let r=yt(e,t),n=t,o=Pt,s=It,i=It,f=Pt;for(;r!==Pt;){let u=n/r,l=n%r,d=o-i*u,a=s-f*u;n=r,r=l,o=i,s=f,i=d,f=a}if(n!==
It)throw new Error("invert: does not exist");return yt(o,t)}function no(e,t,r){if(!e.eql(e.sqr(t),r))throw new Error("Cannot find square root")}function Ms(e,t){
let r=(e.ORDER+It)/Us,n=e.pow(t,r);return no(e,n,t),n}function cc(e,t){let r=(e.ORDER-Rs)/qs,n=e.mul(t,We),o=e.pow(n,r),s=e.mul(t,o),i=e.mul(e.mul(s,We),o),f=e.
mul(s,e.sub(i,e.ONE));return no(e,f,t),f}function ac(e){let t=jt(e),r=Hs(e),n=r(t,t.neg(t.ONE)),o=r(t,n),s=r(t,t.neg(n)),i=(e+ic)/Ds;return(f,c)=>{let u=f.pow(c,
i),l=f.mul(u,n),d=f.mul(u,o),a=f.mul(u,s),h=f.eql(f.sqr(l),c),x=f.eql(f.sqr(d),c);u=f.cmov(u,l,h),l=f.cmov(a,d,x);let b=f.eql(f.sqr(l),c),p=f.cmov(u,l,b);return no(
f,p,c),p}}function Hs(e){if(e<Ls)throw new Error("sqrt is not defined for small field");let t=e-It,r=0;for(;t%We===Pt;)t/=We,r++;let n=We,o=jt(e);for(;On(o,n)===
1;)if(n++>1e3)throw new Error("Cannot find square root: probably non-prime P");if(r===1)return Ms;let s=o.pow(n,t),i=(t+It)/We;return function(c,u){if(c.is0(u))
return u;if(On(c,u)!==1)throw new Error("Cannot find square root");let l=r,d=c.mul(c.ONE,s),a=c.pow(u,t),h=c.pow(u,i);for(;!c.eql(a,c.ONE);){if(c.is0(a))return c.
ZERO;let x=1,b=c.sqr(a);for(;!c.eql(b,c.ONE);)if(x++,b=c.sqr(b),x===l)throw new Error("Cannot find square root");let p=It<<BigInt(l-x-1),m=c.pow(d,p);l=x,d=c.sqr(
m),a=c.mul(a,d),h=c.mul(h,m)}return h}}function uc(e){return e%Us===Ls?Ms:e%qs===Rs?cc:e%Ds===fc?ac(e):Hs(e)}var he=(e,t)=>(yt(e,t)&It)===It,lc=["create","isVal\
id","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function cr(e){let t={ORDER:"bigint",MASK:"bigint",BYTES:"nu\
mber",BITS:"number"},r=lc.reduce((n,o)=>(n[o]="function",n),t);return de(e,r),e}function In(e,t,r){if(r<Pt)throw new Error("invalid exponent, negatives unsuppor\
ted");if(r===Pt)return e.ONE;if(r===It)return t;let n=e.ONE,o=t;for(;r>Pt;)r&It&&(n=e.mul(n,o)),o=e.sqr(o),r>>=It;return n}function Xt(e,t,r=!1){let n=new Array(
t.length).fill(r?e.ZERO:void 0),o=t.reduce((i,f,c)=>e.is0(f)?i:(n[c]=i,e.mul(i,f)),e.ONE),s=e.inv(o);return t.reduceRight((i,f,c)=>e.is0(f)?i:(n[c]=e.mul(i,n[c]),
e.mul(i,f)),s),n}function On(e,t){let r=(e.ORDER-It)/We,n=e.pow(t,r),o=e.eql(n,e.ONE),s=e.eql(n,e.ZERO),i=e.eql(n,e.neg(e.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function ro(e,t){t!==void 0&&Pr(t);let r=t!==void 0?t:e.toString(2).length,n=Math.ceil(r/8);return{nBitLength:r,nByteLength:n}}function jt(e,t,r=!1,n={}){if(e<=
Pt)throw new Error("invalid field: expected ORDER > 0, got "+e);let o,s,i=!1,f;if(typeof t=="object"&&t!=null){if(n.sqrt||r)throw new Error("cannot specify opts\
 in two arguments");let a=t;a.BITS&&(o=a.BITS),a.sqrt&&(s=a.sqrt),typeof a.isLE=="boolean"&&(r=a.isLE),typeof a.modFromBytes=="boolean"&&(i=a.modFromBytes),f=a.
allowedLengths}else typeof t=="number"&&(o=t),n.sqrt&&(s=n.sqrt);let{nBitLength:c,nByteLength:u}=ro(e,o);if(u>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,d=Object.freeze({ORDER:e,isLE:r,BITS:c,BYTES:u,MASK:Jt(c),ZERO:Pt,ONE:It,allowedLengths:f,create:a=>yt(a,e),isValid:a=>{if(typeof a!=
"bigint")throw new Error("invalid field element: expected bigint, got "+typeof a);return Pt<=a&&a<e},is0:a=>a===Pt,isValidNot0:a=>!d.is0(a)&&d.isValid(a),isOdd:a=>(a&
It)===It,neg:a=>yt(-a,e),eql:(a,h)=>a===h,sqr:a=>yt(a*a,e),add:(a,h)=>yt(a+h,e),sub:(a,h)=>yt(a-h,e),mul:(a,h)=>yt(a*h,e),pow:(a,h)=>In(d,a,h),div:(a,h)=>yt(a*Ns(
h,e),e),sqrN:a=>a*a,addN:(a,h)=>a+h,subN:(a,h)=>a-h,mulN:(a,h)=>a*h,inv:a=>Ns(a,e),sqrt:s||(a=>(l||(l=uc(e)),l(d,a))),toBytes:a=>r?Xr(a,u):St(a,u),fromBytes:(a,h=!0)=>{
if(f){if(!f.includes(a.length)||a.length>u)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+a.length);let b=new Uint8Array(u);b.set(a,r?0:b.length-
a.length),a=b}if(a.length!==u)throw new Error("Field.fromBytes: expected "+u+" bytes, got "+a.length);let x=r?Ct(a):Rt(a);if(i&&(x=yt(x,e)),!h&&!d.isValid(x))throw new Error(
"invalid field element: outside of range 0..ORDER");return x},invertBatch:a=>Xt(d,a),cmov:(a,h,x)=>x?h:a});return Object.freeze(d)}function Cs(e){if(typeof e!="bigint")throw new Error("field order must be bigint");let t=e.toString(2).length;return Math.ceil(t/8)}function ar(e){let t=Cs(e);return t+
Math.ceil(t/2)}function oo(e,t,r=!1){let n=e.length,o=Cs(t),s=ar(t);if(n<16||n<s||n>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+n);let i=r?Ct(
e):Rt(e),f=yt(i,t-It)+It;return r?Xr(f,o):St(f,o)}var sn=BigInt(0),Qe=BigInt(1);function kn(e,t){let r=t.negate();return e?r:t}function Wt(e,t){let r=Xt(e.Fp,t.map(n=>n.Z));return t.map((n,o)=>e.fromAffine(n.toAffine(
r[o])))}function Zs(e,t){if(!Number.isSafeInteger(e)||e<=0||e>t)throw new Error("invalid window size, expected [1.."+t+"], got W="+e)}function so(e,t){Zs(e,t);let r=Math.
ceil(t/e)+1,n=2**(e-1),o=2**e,s=Jt(e),i=BigInt(e);return{windows:r,windowSize:n,mask:s,maxNumber:o,shiftBy:i}}function Ps(e,t,r){let{windowSize:n,mask:o,maxNumber:s,
shiftBy:i}=r,f=Number(e&o),c=e>>i;f>n&&(f-=s,c+=Qe);let u=t*n,l=u+Math.abs(f)-1,d=f===0,a=f<0,h=t%2!==0;return{nextN:c,offset:l,isZero:d,isNeg:a,isNegF:h,offsetF:u}}
function hc(e,t){if(!Array.isArray(e))throw new Error("array expected");e.forEach((r,n)=>{if(!(r instanceof t))throw new Error("invalid point at index "+n)})}function xc(e,t){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,n)=>{if(!t.isValid(r))throw new Error("invalid scalar at index "+n)})}var io=new WeakMap,
Fs=new WeakMap;function fo(e){return Fs.get(e)||1}function js(e){if(e!==sn)throw new Error("invalid wNAF")}var fn=class{constructor(t,r){this.BASE=t.BASE,this.ZERO=
t.ZERO,this.Fn=t.Fn,this.bits=r}_unsafeLadder(t,r,n=this.ZERO){let o=t;for(;r>sn;)r&Qe&&(n=n.add(o)),o=o.double(),r>>=Qe;return n}precomputeWindow(t,r){let{windows:n,
windowSize:o}=so(r,this.bits),s=[],i=t,f=i;for(let c=0;c<n;c++){f=i,s.push(f);for(let u=1;u<o;u++)f=f.add(i),s.push(f);i=f.double()}return s}wNAF(t,r,n){if(!this.
Fn.isValid(n))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=so(t,this.bits);for(let f=0;f<i.windows;f++){let{nextN:c,offset:u,isZero:l,isNeg:d,
isNegF:a,offsetF:h}=Ps(n,f,i);n=c,l?s=s.add(kn(a,r[h])):o=o.add(kn(d,r[u]))}return js(n),{p:o,f:s}}wNAFUnsafe(t,r,n,o=this.ZERO){let s=so(t,this.bits);for(let i=0;i<
s.windows&&n!==sn;i++){let{nextN:f,offset:c,isZero:u,isNeg:l}=Ps(n,i,s);if(n=f,!u){let d=r[c];o=o.add(l?d.negate():d)}}return js(n),o}getPrecomputes(t,r,n){let o=io.
get(r);return o||(o=this.precomputeWindow(r,t),t!==1&&(typeof n=="function"&&(o=n(o)),io.set(r,o))),o}cached(t,r,n){let o=fo(t);return this.wNAF(o,this.getPrecomputes(
o,t,n),r)}unsafe(t,r,n,o){let s=fo(t);return s===1?this._unsafeLadder(t,r,o):this.wNAFUnsafe(s,this.getPrecomputes(s,t,n),r,o)}createCache(t,r){Zs(r,this.bits),
Fs.set(t,r),io.delete(t)}hasCache(t){return fo(t)!==1}};function Vs(e,t,r,n){let o=t,s=e.ZERO,i=e.ZERO;for(;r>sn||n>sn;)r&Qe&&(s=s.add(o)),n&Qe&&(i=i.add(o)),o=
o.double(),r>>=Qe,n>>=Qe;return{p1:s,p2:i}}function cn(e,t,r,n){hc(r,e),xc(n,t);let o=r.length,s=n.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=e.ZERO,f=Ie(BigInt(o)),c=1;f>12?c=f-3:f>4?c=f-2:f>0&&(c=2);let u=Jt(c),l=new Array(Number(u)+1).fill(i),d=Math.floor((t.BITS-1)/
c)*c,a=i;for(let h=d;h>=0;h-=c){l.fill(i);for(let b=0;b<s;b++){let p=n[b],m=Number(p>>BigInt(h)&u);l[m]=l[m].add(r[b])}let x=i;for(let b=l.length-1,p=i;b>0;b--)
p=p.add(l[b]),x=x.add(p);if(a=a.add(x),h!==0)for(let b=0;b<c;b++)a=a.double()}return a}function Gs(e,t,r){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return cr(t),t}else return jt(e,{isLE:r})}function ur(e,t,r={},n){
if(n===void 0&&(n=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);for(let c of["p","n","h"]){let u=t[c];if(!(typeof u==
"bigint"&&u>sn))throw new Error(`CURVE.${c} must be positive bigint`)}let o=Gs(t.p,r.Fp,n),s=Gs(t.n,r.Fn,n),f=["Gx","Gy","a",e==="weierstrass"?"b":"d"];for(let c of f)
if(!o.isValid(t[c]))throw new Error(`CURVE.${c} must be valid field element of CURVE.Fp`);return t=Object.freeze(Object.assign({},t)),{CURVE:t,Fp:o,Fn:s}}var pc=Rt;function De(e,t){if(Tn(e),Tn(t),e<0||e>=1<<8*t)throw new Error("invalid I2OSP input: "+e);let r=Array.from({length:t}).fill(0);for(let n=t-1;n>=0;n--)
r[n]=e&255,e>>>=8;return new Uint8Array(r)}function bc(e,t){let r=new Uint8Array(e.length);for(let n=0;n<e.length;n++)r[n]=e[n]^t[n];return r}function Tn(e){if(!Number.
isSafeInteger(e))throw new Error("number expected")}function Ks(e){if(!se(e)&&typeof e!="string")throw new Error("DST must be Uint8Array or string");return typeof e==
"string"?ie(e):e}function mc(e,t,r,n){Bt(e),Tn(r),t=Ks(t),t.length>255&&(t=n(it(ie("H2C-OVERSIZE-DST-"),t)));let{outputLen:o,blockLen:s}=n,i=Math.ceil(r/o);if(r>
65535||i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let f=it(t,De(t.length,1)),c=De(0,s),u=De(r,2),l=new Array(i),d=n(it(c,e,u,De(0,1),f));l[0]=
n(it(d,De(1,1),f));for(let h=1;h<=i;h++){let x=[bc(d,l[h-1]),De(h+1,1),f];l[h]=n(it(...x))}return it(...l).slice(0,r)}function yc(e,t,r,n,o){if(Bt(e),Tn(r),t=Ks(
t),t.length>255){let s=Math.ceil(2*n/8);t=o.create({dkLen:s}).update(ie("H2C-OVERSIZE-DST-")).update(t).digest()}if(r>65535||t.length>255)throw new Error("expan\
d_message_xof: invalid lenInBytes");return o.create({dkLen:r}).update(e).update(De(r,2)).update(t).update(De(t.length,1)).digest()}function co(e,t,r){de(r,{p:"b\
igint",m:"number",k:"number",hash:"function"});let{p:n,k:o,m:s,hash:i,expand:f,DST:c}=r;if(!Es(r.hash))throw new Error("expected valid hash");Bt(e),Tn(t);let u=n.
toString(2).length,l=Math.ceil((u+o)/8),d=t*s*l,a;if(f==="xmd")a=mc(e,c,d,i);else if(f==="xof")a=yc(e,c,d,o,i);else if(f==="_internal_pass")a=e;else throw new Error(
'expand must be "xmd" or "xof"');let h=new Array(t);for(let x=0;x<t;x++){let b=new Array(s);for(let p=0;p<s;p++){let m=l*(p+x*s),w=a.subarray(m,m+l);b[p]=yt(pc(
w),n)}h[x]=b}return h}function ao(e,t){let r=t.map(n=>Array.from(n).reverse());return(n,o)=>{let[s,i,f,c]=r.map(d=>d.reduce((a,h)=>e.add(e.mul(a,n),h))),[u,l]=Xt(
e,[i,c],!0);return n=e.mul(s,u),o=e.mul(o,e.mul(f,l)),{x:n,y:o}}}var gc=ie("HashToScalar-");function uo(e,t,r){if(typeof t!="function")throw new Error("mapToCur\
ve() must be defined");function n(s){return e.fromAffine(t(s))}function o(s){let i=s.clearCofactor();return i.equals(e.ZERO)?e.ZERO:(i.assertValidity(),i)}return{
defaults:r,hashToCurve(s,i){let f=Object.assign({},r,i),c=co(s,2,f),u=n(c[0]),l=n(c[1]);return o(u.add(l))},encodeToCurve(s,i){let f=r.encodeDST?{DST:r.encodeDST}:
{},c=Object.assign({},r,f,i),u=co(s,1,c),l=n(u[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(n(s))},hashToScalar(s,i){let f=e.Fn.ORDER,c=Object.assign({},r,{p:f,m:1,DST:gc},i);return co(s,1,
c)[0][0]}}}var zs=(e,t)=>(e+(e>=0?t:-t)/xe)/t;function wc(e,t,r){let[[n,o],[s,i]]=t,f=zs(i*e,r),c=zs(-o*e,r),u=e-f*n-c*s,l=-f*o-c*i,d=u<Je,a=l<Je;d&&(u=-u),a&&(l=-l);let h=Jt(
Math.ceil(Ie(r)/2))+Gt;if(u<Je||u>=h||l<Je||l>=h)throw new Error("splitScalar (endomorphism): failed, k="+e);return{k1neg:d,k1:u,k2neg:a,k2:l}}var Je=BigInt(0),Gt=BigInt(1),xe=BigInt(2),an=BigInt(3),lo=BigInt(4);function Nn(e,t){let{BYTES:r}=e,n;if(typeof t=="bigint")n=t;else{let o=Et("private key",t);
try{n=e.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${r}, got ${typeof t}`)}}if(!e.isValidNot0(n))throw new Error("invalid pr\
ivate key: out of range [1..N-1]");return n}function Ec(e,t={}){let r=ur("weierstrass",e,t),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i,n:f}=s;de(t,{},{allowInfinityPoint:"boo\
lean",clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:c}=t;if(c&&(!n.
is0(s.a)||typeof c.beta!="bigint"||!Array.isArray(c.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let u=vc(n,o);function l(){
if(!n.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function d(O,g,B){let{x:_,y:R}=g.toAffine(),F=n.toBytes(_);if(Xe(B,"is\
Compressed"),B){l();let T=!n.isOdd(R);return it(Bc(T),F)}else return it(Uint8Array.of(4),F,n.toBytes(R))}function a(O){Oe(O,void 0,"Point");let{publicKey:g,publicKeyUncompressed:B}=u,
_=O.length,R=O[0],F=O.subarray(1);if(_===g&&(R===2||R===3)){let T=n.fromBytes(F);if(!n.isValid(T))throw new Error("bad point: is not on curve, wrong x");let C=b(
T),P;try{P=n.sqrt(C)}catch(gt){let mt=gt instanceof Error?": "+gt.message:"";throw new Error("bad point: is not on curve, sqrt error"+mt)}l();let Z=n.isOdd(P);return(R&
1)===1!==Z&&(P=n.neg(P)),{x:T,y:P}}else if(_===B&&R===4){let T=n.BYTES,C=n.fromBytes(F.subarray(0,T)),P=n.fromBytes(F.subarray(T,T*2));if(!p(C,P))throw new Error(
"bad point: is not on curve");return{x:C,y:P}}else throw new Error(`bad point: got length ${_}, expected compressed=${g} or uncompressed=${B}`)}let h=t.toBytes||
d,x=t.fromBytes||a;function b(O){let g=n.sqr(O),B=n.mul(g,O);return n.add(n.add(B,n.mul(O,s.a)),s.b)}function p(O,g){let B=n.sqr(g),_=b(O);return n.eql(B,_)}if(!p(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let m=n.mul(n.pow(s.a,an),lo),w=n.mul(n.sqr(s.b),BigInt(27));if(n.is0(n.add(m,w)))throw new Error(
"bad curve params: a or b");function y(O,g,B=!1){if(!n.isValid(g)||B&&n.is0(g))throw new Error(`bad point coordinate ${O}`);return g}function E(O){if(!(O instanceof
k))throw new Error("ProjectivePoint expected")}function S(O){if(!c||!c.basises)throw new Error("no endo");return wc(O,c.basises,o.ORDER)}let U=ke((O,g)=>{let{X:B,
Y:_,Z:R}=O;if(n.eql(R,n.ONE))return{x:B,y:_};let F=O.is0();g==null&&(g=F?n.ONE:n.inv(R));let T=n.mul(B,g),C=n.mul(_,g),P=n.mul(R,g);if(F)return{x:n.ZERO,y:n.ZERO};
if(!n.eql(P,n.ONE))throw new Error("invZ was invalid");return{x:T,y:C}}),L=ke(O=>{if(O.is0()){if(t.allowInfinityPoint&&!n.is0(O.Y))return;throw new Error("bad p\
oint: ZERO")}let{x:g,y:B}=O.toAffine();if(!n.isValid(g)||!n.isValid(B))throw new Error("bad point: x or y not field elements");if(!p(g,B))throw new Error("bad p\
oint: equation left != right");if(!O.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function j(O,g,B,_,R){return B=new k(n.
mul(B.X,O),B.Y,B.Z),g=kn(_,g),B=kn(R,B),g.add(B)}class k{constructor(g,B,_){this.X=y("x",g),this.Y=y("y",B,!0),this.Z=y("z",_),Object.freeze(this)}static CURVE(){
return s}static fromAffine(g){let{x:B,y:_}=g||{};if(!g||!n.isValid(B)||!n.isValid(_))throw new Error("invalid affine point");if(g instanceof k)throw new Error("\
projective point not allowed");return n.is0(B)&&n.is0(_)?k.ZERO:new k(B,_,n.ONE)}static fromBytes(g){let B=k.fromAffine(x(Oe(g,void 0,"point")));return B.assertValidity(),
B}static fromHex(g){return k.fromBytes(Et("pointHex",g))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(g=8,B=!0){return N.createCache(
this,g),B||this.multiply(an),this}assertValidity(){L(this)}hasEvenY(){let{y:g}=this.toAffine();if(!n.isOdd)throw new Error("Field doesn't support isOdd");return!n.
isOdd(g)}equals(g){E(g);let{X:B,Y:_,Z:R}=this,{X:F,Y:T,Z:C}=g,P=n.eql(n.mul(B,C),n.mul(F,R)),Z=n.eql(n.mul(_,C),n.mul(T,R));return P&&Z}negate(){return new k(this.
X,n.neg(this.Y),this.Z)}double(){let{a:g,b:B}=s,_=n.mul(B,an),{X:R,Y:F,Z:T}=this,C=n.ZERO,P=n.ZERO,Z=n.ZERO,V=n.mul(R,R),gt=n.mul(F,F),mt=n.mul(T,T),rt=n.mul(R,
F);return rt=n.add(rt,rt),Z=n.mul(R,T),Z=n.add(Z,Z),C=n.mul(g,Z),P=n.mul(_,mt),P=n.add(C,P),C=n.sub(gt,P),P=n.add(gt,P),P=n.mul(C,P),C=n.mul(rt,C),Z=n.mul(_,Z),
mt=n.mul(g,mt),rt=n.sub(V,mt),rt=n.mul(g,rt),rt=n.add(rt,Z),Z=n.add(V,V),V=n.add(Z,V),V=n.add(V,mt),V=n.mul(V,rt),P=n.add(P,V),mt=n.mul(F,T),mt=n.add(mt,mt),V=n.
mul(mt,rt),C=n.sub(C,V),Z=n.mul(mt,gt),Z=n.add(Z,Z),Z=n.add(Z,Z),new k(C,P,Z)}add(g){E(g);let{X:B,Y:_,Z:R}=this,{X:F,Y:T,Z:C}=g,P=n.ZERO,Z=n.ZERO,V=n.ZERO,gt=s.
a,mt=n.mul(s.b,an),rt=n.mul(B,F),bt=n.mul(_,T),Ot=n.mul(R,C),Kt=n.add(B,_),wt=n.add(F,T);Kt=n.mul(Kt,wt),wt=n.add(rt,bt),Kt=n.sub(Kt,wt),wt=n.add(B,R);let Mt=n.
add(F,C);return wt=n.mul(wt,Mt),Mt=n.add(rt,Ot),wt=n.sub(wt,Mt),Mt=n.add(_,R),P=n.add(T,C),Mt=n.mul(Mt,P),P=n.add(bt,Ot),Mt=n.sub(Mt,P),V=n.mul(gt,wt),P=n.mul(mt,
Ot),V=n.add(P,V),P=n.sub(bt,V),V=n.add(bt,V),Z=n.mul(P,V),bt=n.add(rt,rt),bt=n.add(bt,rt),Ot=n.mul(gt,Ot),wt=n.mul(mt,wt),bt=n.add(bt,Ot),Ot=n.sub(rt,Ot),Ot=n.mul(
gt,Ot),wt=n.add(wt,Ot),rt=n.mul(bt,wt),Z=n.add(Z,rt),rt=n.mul(Mt,wt),P=n.mul(Kt,P),P=n.sub(P,rt),rt=n.mul(Kt,bt),V=n.mul(Mt,V),V=n.add(V,rt),new k(P,Z,V)}subtract(g){
return this.add(g.negate())}is0(){return this.equals(k.ZERO)}multiply(g){let{endo:B}=t;if(!o.isValidNot0(g))throw new Error("invalid scalar: out of range");let _,
R,F=T=>N.cached(this,T,C=>Wt(k,C));if(B){let{k1neg:T,k1:C,k2neg:P,k2:Z}=S(g),{p:V,f:gt}=F(C),{p:mt,f:rt}=F(Z);R=gt.add(rt),_=j(B.beta,V,mt,T,P)}else{let{p:T,f:C}=F(
g);_=T,R=C}return Wt(k,[_,R])[0]}multiplyUnsafe(g){let{endo:B}=t,_=this;if(!o.isValid(g))throw new Error("invalid scalar: out of range");if(g===Je||_.is0())return k.
ZERO;if(g===Gt)return _;if(N.hasCache(this))return this.multiply(g);if(B){let{k1neg:R,k1:F,k2neg:T,k2:C}=S(g),{p1:P,p2:Z}=Vs(k,_,F,C);return j(B.beta,P,Z,R,T)}else
return N.unsafe(_,g)}multiplyAndAddUnsafe(g,B,_){let R=this.multiplyUnsafe(B).add(g.multiplyUnsafe(_));return R.is0()?void 0:R}toAffine(g){return U(this,g)}isTorsionFree(){
let{isTorsionFree:g}=t;return i===Gt?!0:g?g(k,this):N.unsafe(this,f).is0()}clearCofactor(){let{clearCofactor:g}=t;return i===Gt?this:g?g(k,this):i<o.ORDER?this.
multiplyUnsafe(i):N._unsafeLadder(this,i)}isSmallOrder(){return this.clearCofactor().is0()}toBytes(g=!0){return Xe(g,"isCompressed"),this.assertValidity(),h(k,this,
g)}toHex(g=!0){return pt(this.toBytes(g))}toString(){return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.
Z}toRawBytes(g=!0){return this.toBytes(g)}_setWindowSize(g){this.precompute(g)}static normalizeZ(g){return Wt(k,g)}static msm(g,B){return cn(k,o,g,B)}static fromPrivateKey(g){
return k.BASE.multiply(Nn(o,g))}}k.BASE=new k(s.Gx,s.Gy,n.ONE),k.ZERO=new k(n.ZERO,n.ONE,n.ZERO),k.Fp=n,k.Fn=o;let v=o.BITS,N=new fn(k,t.endo?Math.ceil(v/2):v);
return k.BASE.precompute(8),k}function Bc(e){return Uint8Array.of(e?2:3)}function Sc(e,t){let r=e.ORDER,n=Je;for(let x=r-Gt;x%xe===Je;x/=xe)n+=Gt;let o=n,s=xe<<
o-Gt-Gt,i=s*xe,f=(r-Gt)/i,c=(f-Gt)/xe,u=i-Gt,l=s,d=e.pow(t,f),a=e.pow(t,(f+Gt)/xe),h=(x,b)=>{let p=d,m=e.pow(b,u),w=e.sqr(m);w=e.mul(w,b);let y=e.mul(x,w);y=e.pow(
y,c),y=e.mul(y,m),m=e.mul(y,b),w=e.mul(y,x);let E=e.mul(w,m);y=e.pow(E,l);let S=e.eql(y,e.ONE);m=e.mul(w,a),y=e.mul(E,p),w=e.cmov(m,w,S),E=e.cmov(y,E,S);for(let U=o;U>
Gt;U--){let L=U-xe;L=xe<<L-Gt;let j=e.pow(E,L),k=e.eql(j,e.ONE);m=e.mul(w,p),p=e.mul(p,p),j=e.mul(E,p),w=e.cmov(m,w,k),E=e.cmov(j,E,k)}return{isValid:S,value:w}};
if(e.ORDER%lo===an){let x=(e.ORDER-an)/lo,b=e.sqrt(e.neg(t));h=(p,m)=>{let w=e.sqr(m),y=e.mul(p,m);w=e.mul(w,y);let E=e.pow(w,x);E=e.mul(E,y);let S=e.mul(E,b),U=e.
mul(e.sqr(E),m),L=e.eql(U,p),j=e.cmov(S,E,L);return{isValid:L,value:j}}}return h}function ho(e,t){cr(e);let{A:r,B:n,Z:o}=t;if(!e.isValid(r)||!e.isValid(n)||!e.isValid(
o))throw new Error("mapToCurveSimpleSWU: invalid opts");let s=Sc(e,o);if(!e.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let f,c,u,l,d,a,h,x;
f=e.sqr(i),f=e.mul(f,o),c=e.sqr(f),c=e.add(c,f),u=e.add(c,e.ONE),u=e.mul(u,n),l=e.cmov(o,e.neg(c),!e.eql(c,e.ZERO)),l=e.mul(l,r),c=e.sqr(u),a=e.sqr(l),d=e.mul(a,
r),c=e.add(c,d),c=e.mul(c,u),a=e.mul(a,l),d=e.mul(a,n),c=e.add(c,d),h=e.mul(f,u);let{isValid:b,value:p}=s(c,a);x=e.mul(f,i),x=e.mul(x,p),h=e.cmov(h,u,b),x=e.cmov(
x,p,b);let m=e.isOdd(i)===e.isOdd(x);x=e.cmov(e.neg(x),x,m);let w=Xt(e,[l],!0)[0];return h=e.mul(h,w),{x:h,y:x}}}function vc(e,t){return{secretKey:t.BYTES,publicKey:1+
e.BYTES,publicKeyUncompressed:1+2*e.BYTES,publicKeyHasPrefix:!0,signature:2*t.BYTES}}function xo(e){let{CURVE:t,curveOpts:r}=_c(e),n=Ec(t,r);return Oc(e,n)}function _c(e){let t={a:e.a,b:e.b,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=e.allowedPrivateKeyLengths?
Array.from(new Set(e.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=jt(t.n,{BITS:e.nBitLength,allowedLengths:n,modFromBytes:e.wrapPrivateKey}),s={Fp:r,
Fn:o,allowInfinityPoint:e.allowInfinityPoint,endo:e.endo,isTorsionFree:e.isTorsionFree,clearCofactor:e.clearCofactor,fromBytes:e.fromBytes,toBytes:e.toBytes};return{
CURVE:t,curveOpts:s}}function Ac(e,t,r){function n(o){let s=e.sqr(o),i=e.mul(s,o);return e.add(e.add(i,e.mul(o,t)),r)}return n}function Oc(e,t){let{Fp:r,Fn:n}=t;function o(i){return Qr(
i,Gt,n.ORDER)}let s=Ac(r,e.a,e.b);return Object.assign({},{CURVE:e,Point:t,ProjectivePoint:t,normPrivateKeyToScalar:i=>Nn(n,i),weierstrassEquation:s,isWithinCurveOrder:o})}var Ic=BigInt(0),lr=BigInt(1),$s=BigInt(2),un=BigInt(3);function kc(e){let t=[];for(;e>lr;e>>=lr)(e&lr)===Ic?t.unshift(0):(e&un)===un?(t.unshift(-1),e+=lr):t.unshift(
1);return t}function po(e){if(!Array.isArray(e)||e.length===0)throw new Error("expected non-empty array")}function Tc(e,t,r,n){let{Fp2:o,Fp12:s}=e,{twistType:i,
ateLoopSize:f,xNegative:c,postPrecompute:u}=n,l;if(i==="multiplicative")l=(y,E,S,U,L,j)=>s.mul014(U,y,o.mul(E,L),o.mul(S,j));else if(i==="divisive")l=(y,E,S,U,L,j)=>s.
mul034(U,o.mul(S,j),o.mul(E,L),y);else throw new Error("bls: unknown twist type");let d=o.div(o.ONE,o.mul(o.ONE,$s));function a(y,E,S,U){let L=o.sqr(S),j=o.sqr(
U),k=o.mulByB(o.mul(j,un)),v=o.mul(k,un),N=o.sub(o.sub(o.sqr(o.add(S,U)),j),L),O=o.sub(k,L),g=o.mul(o.sqr(E),un),B=o.neg(N);return y.push([O,g,B]),E=o.mul(o.mul(
o.mul(o.sub(L,v),E),S),d),S=o.sub(o.sqr(o.mul(o.add(L,v),d)),o.mul(o.sqr(k),un)),U=o.mul(L,N),{Rx:E,Ry:S,Rz:U}}function h(y,E,S,U,L,j){let k=o.sub(S,o.mul(j,U)),
v=o.sub(E,o.mul(L,U)),N=o.sub(o.mul(k,L),o.mul(v,j)),O=o.neg(k),g=v;y.push([N,O,g]);let B=o.sqr(v),_=o.mul(B,v),R=o.mul(B,E),F=o.add(o.sub(_,o.mul(R,$s)),o.mul(
o.sqr(k),U));return E=o.mul(v,F),S=o.sub(o.mul(o.sub(R,F),k),o.mul(_,S)),U=o.mul(U,_),{Rx:E,Ry:S,Rz:U}}let x=kc(f),b=ke(y=>{let E=y,{x:S,y:U}=E.toAffine(),L=S,j=U,
k=o.neg(U),v=L,N=j,O=o.ONE,g=[];for(let B of x){let _=[];({Rx:v,Ry:N,Rz:O}=a(_,v,N,O)),B&&({Rx:v,Ry:N,Rz:O}=h(_,v,N,O,L,B===-1?k:j)),g.push(_)}if(u){let B=g[g.length-
1];u(v,N,O,L,j,h.bind(null,B))}return g});function p(y,E=!1){let S=s.ONE;if(y.length){let U=y[0][0].length;for(let L=0;L<U;L++){S=s.sqr(S);for(let[j,k,v]of y)for(let[
N,O,g]of j[L])S=l(N,O,g,S,k,v)}}return c&&(S=s.conjugate(S)),E?s.finalExponentiate(S):S}function m(y,E=!0){let S=[];Wt(t,y.map(({g1:U})=>U)),Wt(r,y.map(({g2:U})=>U));
for(let{g1:U,g2:L}of y){if(U.is0()||L.is0())throw new Error("pairing is not available for ZERO point");U.assertValidity(),L.assertValidity();let j=U.toAffine();
S.push([b(L),j.x,j.y])}return p(S,E)}function w(y,E,S=!0){return m([{g1:y,g2:E}],S)}return{Fp12:s,millerLoopBatch:p,pairing:w,pairingBatch:m,calcPairingPrecomputes:b}}
function Ys(e,t,r,n,o){let{Fp12:s,pairingBatch:i}=e;function f(d){return d instanceof t.Point?d:t.Point.fromHex(d)}function c(d){return d instanceof r.Point?d:r.
Point.fromHex(d)}function u(d){if(!(d instanceof r.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return d}let l=o?(d,a)=>({g1:a,
g2:d}):(d,a)=>({g1:d,g2:a});return{getPublicKey(d){let a=Nn(t.Point.Fn,d);return t.Point.BASE.multiply(a)},sign(d,a,h){if(h!=null)throw new Error("sign() expect\
s 2 arguments");let x=Nn(t.Point.Fn,a);return u(d).assertValidity(),d.multiply(x)},verify(d,a,h,x){if(x!=null)throw new Error("verify() expects 3 arguments");d=
c(d),h=f(h);let b=h.negate(),p=t.Point.BASE,m=u(a),w=d,y=i([l(b,m),l(p,w)]);return s.eql(y,s.ONE)},verifyBatch(d,a,h){if(po(a),h.length!==a.length)throw new Error(
"amount of public keys and messages should be equal");let x=c(d),b=a,p=h.map(f),m=new Map;for(let E=0;E<p.length;E++){let S=p[E],U=b[E],L=m.get(U);L===void 0&&(L=
[],m.set(U,L)),L.push(S)}let w=[],y=t.Point.BASE;try{for(let[E,S]of m){if(S.length>1)for(let L of S){if(L.is0())return!1;L.assertValidity()}let U=S.reduce((L,j)=>L.
add(j));if(S.length>1&&U.is0()){if(u(E).is0())return!1;E.assertValidity();continue}w.push(l(U,E))}return w.push(l(y.negate(),x)),s.eql(i(w),s.ONE)}catch{return!1}},
aggregatePublicKeys(d){po(d),d=d.map(h=>f(h));let a=d.reduce((h,x)=>h.add(x),t.Point.ZERO);return a.assertValidity(),a},aggregateSignatures(d){po(d),d=d.map(h=>c(
h));let a=d.reduce((h,x)=>h.add(x),r.Point.ZERO);return a.assertValidity(),a},hash(d,a){Bt(d);let h=a?{DST:a}:void 0;return r.hashToCurve(d,h)},Signature:n}}function Xs(e){
let{Fp:t,Fr:r,Fp2:n,Fp6:o,Fp12:s}=e.fields,i=xo(e.G1),f=Object.assign(i,uo(i.Point,e.G1.mapToCurve,{...e.htfDefaults,...e.G1.htfDefaults})),c=xo(e.G2),u=Object.
assign(c,uo(c.Point,e.G2.mapToCurve,{...e.htfDefaults,...e.G2.htfDefaults})),l=Tc(e.fields,f.Point,u.Point,{...e.params,postPrecompute:e.postPrecompute}),{millerLoopBatch:d,
pairing:a,pairingBatch:h,calcPairingPrecomputes:x}=l,b=Ys(l,f,u,e.G2.Signature,!1),p=Ys(l,u,f,e.G1.ShortSignature,!0),m=e.randomBytes||Se,w=()=>{let T=ar(r.ORDER);
return oo(m(T),r.ORDER)},y={randomSecretKey:w,randomPrivateKey:w,calcPairingPrecomputes:x},{ShortSignature:E}=e.G1,{Signature:S}=e.G2;function U(T,C){return T instanceof
f.Point?T:p.hash(Et("point",T),C?.DST)}function L(T,C){return T instanceof u.Point?T:b.hash(Et("point",T),C?.DST)}function j(T){return b.getPublicKey(T).toBytes(
!0)}function k(T){return p.getPublicKey(T).toBytes(!0)}function v(T,C,P){let Z=L(T,P),V=b.sign(Z,C);return T instanceof u.Point?V:S.toBytes(V)}function N(T,C,P){
let Z=U(T,P),V=p.sign(Z,C);return T instanceof f.Point?V:E.toBytes(V)}function O(T,C,P,Z){let V=L(C,Z);return b.verify(T,V,P)}function g(T,C,P,Z){let V=U(C,Z);return p.
verify(T,V,P)}function B(T){let C=b.aggregatePublicKeys(T);return T[0]instanceof f.Point?C:C.toBytes(!0)}function _(T){let C=b.aggregateSignatures(T);return T[0]instanceof
u.Point?C:S.toBytes(C)}function R(T){let C=p.aggregateSignatures(T);return T[0]instanceof f.Point?C:E.toBytes(C)}function F(T,C,P,Z){let V=C.map(gt=>L(gt,Z));return b.
verifyBatch(T,V,P)}return f.Point.BASE.precompute(4),{longSignatures:b,shortSignatures:p,millerLoopBatch:d,pairing:a,pairingBatch:h,verifyBatch:F,fields:{Fr:r,Fp:t,
Fp2:n,Fp6:o,Fp12:s},params:{ateLoopSize:e.params.ateLoopSize,twistType:e.params.twistType,r:e.params.r,G1b:e.G1.b,G2b:e.G2.b},utils:y,getPublicKey:j,getPublicKeyForShortSignatures:k,
sign:v,signShortSignature:N,verify:O,verifyShortSignature:g,aggregatePublicKeys:B,aggregateSignatures:_,aggregateShortSignatures:R,G1:f,G2:u,Signature:S,ShortSignature:E}}var Ws=BigInt(0),pe=BigInt(1),Zt=BigInt(2),Qs=BigInt(3);function go(e,t,r,n,o=1,s){let i=BigInt(s===void 0?n:s),f=r**BigInt(n),c=[];for(let u=0;u<o;u++){let l=BigInt(
u+1),d=[];for(let a=0,h=pe;a<n;a++){let x=(l*h-l)/i%f;d.push(e.pow(t,x)),h*=r}c.push(d)}return c}function ti(e,t,r){let n=t.pow(r,(e.ORDER-pe)/Qs),o=t.pow(r,(e.
ORDER-pe)/Zt);function s(a,h){let x=t.mul(t.frobeniusMap(a,1),n),b=t.mul(t.frobeniusMap(h,1),o);return[x,b]}let i=t.pow(r,(e.ORDER**Zt-pe)/Qs),f=t.pow(r,(e.ORDER**
Zt-pe)/Zt);if(!t.eql(f,t.neg(t.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function c(a,h){return[t.mul(a,i),t.neg(h)]}let u=a=>(h,x)=>{let b=x.toAffine(),
p=a(b.x,b.y);return h.fromAffine({x:p[0],y:p[1]})},l=u(s),d=u(c);return{psi:s,psi2:c,G2psi:l,G2psi2:d,PSI_X:n,PSI_Y:o,PSI2_X:i,PSI2_Y:f}}var Js=(e,t)=>{if(t.length!==
2)throw new Error("invalid tuple");let r=t.map(n=>e.create(n));return{c0:r[0],c1:r[1]}},bo=class{constructor(t,r={}){this.MASK=pe;let n=t.ORDER,o=n*n;this.Fp=t,
this.ORDER=o,this.BITS=Ie(o),this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,c1:t.ZERO},this.Fp_NONRESIDUE=t.create(r.NONRESIDUE||
BigInt(-1)),this.Fp_div2=t.div(t.ONE,Zt),this.NONRESIDUE=Js(t,r.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=go(t,this.Fp_NONRESIDUE,t.ORDER,2)[0],this.mulByB=r.
Fp2mulByB,Object.seal(this)}fromBigTuple(t){return Js(this.Fp,t)}create(t){return t}isValid({c0:t,c1:r}){function n(o,s){return typeof o=="bigint"&&Ws<=o&&o<s}return n(
t,this.ORDER)&&n(r,this.ORDER)}is0({c0:t,c1:r}){return this.Fp.is0(t)&&this.Fp.is0(r)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}eql({c0:t,c1:r},{c0:n,c1:o}){
return this.Fp.eql(t,n)&&this.Fp.eql(r,o)}neg({c0:t,c1:r}){return{c0:this.Fp.neg(t),c1:this.Fp.neg(r)}}pow(t,r){return In(this,t,r)}invertBatch(t){return Xt(this,
t)}add(t,r){let{c0:n,c1:o}=t,{c0:s,c1:i}=r;return{c0:this.Fp.add(n,s),c1:this.Fp.add(o,i)}}sub({c0:t,c1:r},{c0:n,c1:o}){return{c0:this.Fp.sub(t,n),c1:this.Fp.sub(
r,o)}}mul({c0:t,c1:r},n){let{Fp:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,f=o.mul(t,s),c=o.mul(r,i),u=o.sub(f,c),l=o.sub(
o.mul(o.add(t,r),o.add(s,i)),o.add(f,c));return{c0:u,c1:l}}sqr({c0:t,c1:r}){let{Fp:n}=this,o=n.add(t,r),s=n.sub(t,r),i=n.add(t,t);return{c0:n.mul(o,s),c1:n.mul(
i,r)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}div(t,r){let{Fp:n}=this;return this.
mul(t,typeof r=="bigint"?n.inv(n.create(r)):this.inv(r))}inv({c0:t,c1:r}){let{Fp:n}=this,o=n.inv(n.create(t*t+r*r));return{c0:n.mul(o,n.create(t)),c1:n.mul(o,n.
create(-r))}}sqrt(t){let{Fp:r}=this,n=this,{c0:o,c1:s}=t;if(r.is0(s))return On(r,o)===1?n.create({c0:r.sqrt(o),c1:r.ZERO}):n.create({c0:r.ZERO,c1:r.sqrt(r.div(o,
this.Fp_NONRESIDUE))});let i=r.sqrt(r.sub(r.sqr(o),r.mul(r.sqr(s),this.Fp_NONRESIDUE))),f=r.mul(r.add(i,o),this.Fp_div2);On(r,f)===-1&&(f=r.sub(f,i));let u=r.sqrt(
f),l=n.create({c0:u,c1:r.div(r.mul(s,this.Fp_div2),u)});if(!n.eql(n.sqr(l),t))throw new Error("Cannot find square root");let d=l,a=n.neg(d),{re:h,im:x}=n.reim(d),
{re:b,im:p}=n.reim(a);return x>p||x===p&&h>b?d:a}isOdd(t){let{re:r,im:n}=this.reim(t),o=r%Zt,s=r===Ws,i=n%Zt;return BigInt(o||s&&i)==pe}fromBytes(t){let{Fp:r}=this;
if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(r.BYTES))}}toBytes({
c0:t,c1:r}){return it(this.Fp.toBytes(t),this.Fp.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){return{c0:this.Fp.cmov(t,n,s),c1:this.Fp.cmov(r,o,s)}}reim({c0:t,c1:r}){
return{re:t,im:r}}Fp4Square(t,r){let n=this,o=n.sqr(t),s=n.sqr(r);return{first:n.add(n.mulByNonresidue(s),o),second:n.sub(n.sub(n.sqr(n.add(t,r)),o),s)}}mulByNonresidue({
c0:t,c1:r}){return this.mul({c0:t,c1:r},this.NONRESIDUE)}frobeniusMap({c0:t,c1:r},n){return{c0:t,c1:this.Fp.mul(r,this.FROBENIUS_COEFFICIENTS[n%2])}}},mo=class{constructor(t){
this.MASK=pe,this.Fp2=t,this.ORDER=t.ORDER,this.BITS=3*t.BITS,this.BYTES=3*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO,c2:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO,c2:t.ZERO};let{Fp:r}=t,n=go(t,t.NONRESIDUE,r.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=n[0],this.FROBENIUS_COEFFICIENTS_2=n[1],Object.seal(this)}add({
c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:f}=this;return{c0:f.add(t,o),c1:f.add(r,s),c2:f.add(n,i)}}sub({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:f}=this;return{
c0:f.sub(t,o),c1:f.sub(r,s),c2:f.sub(n,i)}}mul({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)};let{c0:i,
c1:f,c2:c}=o,u=s.mul(t,i),l=s.mul(r,f),d=s.mul(n,c);return{c0:s.add(u,s.mulByNonresidue(s.sub(s.mul(s.add(r,n),s.add(f,c)),s.add(l,d)))),c1:s.add(s.sub(s.mul(s.
add(t,r),s.add(i,f)),s.add(u,l)),s.mulByNonresidue(d)),c2:s.sub(s.add(l,s.mul(s.add(t,n),s.add(i,c))),s.add(u,d))}}sqr({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sqr(
t),i=o.mul(o.mul(t,r),Zt),f=o.mul(o.mul(r,n),Zt),c=o.sqr(n);return{c0:o.add(o.mulByNonresidue(f),s),c1:o.add(o.mulByNonresidue(c),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(t,r),n))),f),s),c)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}create(t){
return t}isValid({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.isValid(t)&&o.isValid(r)&&o.isValid(n)}is0({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.is0(t)&&o.is0(
r)&&o.is0(n)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}neg({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.neg(t),c1:o.neg(r),c2:o.neg(n)}}eql({c0:t,c1:r,
c2:n},{c0:o,c1:s,c2:i}){let{Fp2:f}=this;return f.eql(t,o)&&f.eql(r,s)&&f.eql(n,i)}sqrt(t){return on()}div(t,r){let{Fp2:n}=this,{Fp:o}=n;return this.mul(t,typeof r==
"bigint"?o.inv(o.create(r)):this.inv(r))}pow(t,r){return In(this,t,r)}invertBatch(t){return Xt(this,t)}inv({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sub(o.sqr(t),o.
mulByNonresidue(o.mul(n,r))),i=o.sub(o.mulByNonresidue(o.sqr(n)),o.mul(t,r)),f=o.sub(o.sqr(r),o.mul(t,n)),c=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(n,i),o.mul(
r,f))),o.mul(t,s)));return{c0:o.mul(c,s),c1:o.mul(c,i),c2:o.mul(c,f)}}fromBytes(t){let{Fp2:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+t.length);let n=r.BYTES;return{c0:r.fromBytes(t.subarray(0,n)),c1:r.fromBytes(t.subarray(n,n*2)),c2:r.fromBytes(t.subarray(2*n))}}toBytes({c0:t,c1:r,c2:n}){
let{Fp2:o}=this;return it(o.toBytes(t),o.toBytes(r),o.toBytes(n))}cmov({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i},f){let{Fp2:c}=this;return{c0:c.cmov(t,o,f),c1:c.cmov(r,
s,f),c2:c.cmov(n,i,f)}}fromBigSix(t){let{Fp2:r}=this;if(!Array.isArray(t)||t.length!==6)throw new Error("invalid Fp6 usage");return{c0:r.fromBigTuple(t.slice(0,
2)),c1:r.fromBigTuple(t.slice(2,4)),c2:r.fromBigTuple(t.slice(4,6))}}frobeniusMap({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(t,o),c1:s.mul(s.frobeniusMap(
r,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(n,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.
mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)}}mulByNonresidue({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(n),c1:t,c2:r}}mul1({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(n,o)),c1:s.mul(t,o),c2:s.mul(r,o)}}mul01({c0:t,c1:r,c2:n},o,s){let{Fp2:i}=this,f=i.mul(t,o),c=i.mul(r,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(r,n),s),c)),f),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(t,r)),f),c),c2:i.add(i.sub(i.mul(i.add(t,n),o),f),c)}}},yo=class{constructor(t,r){this.MASK=
pe;let{Fp2:n}=t,{Fp:o}=n;this.Fp6=t,this.ORDER=n.ORDER,this.BITS=2*t.BITS,this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO},this.FROBENIUS_COEFFICIENTS=go(n,n.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=r.X_LEN,this.finalExponentiate=r.Fp12finalExponentiate}create(t){return t}isValid({
c0:t,c1:r}){let{Fp6:n}=this;return n.isValid(t)&&n.isValid(r)}is0({c0:t,c1:r}){let{Fp6:n}=this;return n.is0(t)&&n.is0(r)}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}neg({c0:t,c1:r}){let{Fp6:n}=this;return{c0:n.neg(t),c1:n.neg(r)}}eql({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return s.eql(t,n)&&s.eql(r,o)}sqrt(t){on()}inv({
c0:t,c1:r}){let{Fp6:n}=this,o=n.inv(n.sub(n.sqr(t),n.mulByNonresidue(n.sqr(r))));return{c0:n.mul(t,o),c1:n.neg(n.mul(r,o))}}div(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
Fp:s}=o;return this.mul(t,typeof r=="bigint"?s.inv(s.create(r)):this.inv(r))}pow(t,r){return In(this,t,r)}invertBatch(t){return Xt(this,t)}add({c0:t,c1:r},{c0:n,
c1:o}){let{Fp6:s}=this;return{c0:s.add(t,n),c1:s.add(r,o)}}sub({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return{c0:s.sub(t,n),c1:s.sub(r,o)}}mul({c0:t,c1:r},n){let{
Fp6:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,f=o.mul(t,s),c=o.mul(r,i);return{c0:o.add(f,o.mulByNonresidue(c)),c1:o.sub(
o.mul(o.add(t,r),o.add(s,i)),o.add(f,c))}}sqr({c0:t,c1:r}){let{Fp6:n}=this,o=n.mul(t,r);return{c0:n.sub(n.sub(n.mul(n.add(n.mulByNonresidue(r),t),n.add(t,r)),o),
n.mulByNonresidue(o)),c1:n.add(o,o)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}fromBytes(t){
let{Fp6:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(
r.BYTES))}}toBytes({c0:t,c1:r}){let{Fp6:n}=this;return it(n.toBytes(t),n.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){let{Fp6:i}=this;return{c0:i.cmov(t,n,s),c1:i.
cmov(r,o,s)}}fromBigTwelve(t){let{Fp6:r}=this;return{c0:r.fromBigSix(t.slice(0,6)),c1:r.fromBigSix(t.slice(6,12))}}frobeniusMap(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
c0:s,c1:i,c2:f}=n.frobeniusMap(t.c1,r),c=this.FROBENIUS_COEFFICIENTS[r%12];return{c0:n.frobeniusMap(t.c0,r),c1:n.create({c0:o.mul(s,c),c1:o.mul(i,c),c2:o.mul(f,
c)})}}mulByFp2({c0:t,c1:r},n){let{Fp6:o}=this;return{c0:o.mulByFp2(t,n),c1:o.mulByFp2(r,n)}}conjugate({c0:t,c1:r}){return{c0:t,c1:this.Fp6.neg(r)}}mul014({c0:t,
c1:r},n,o,s){let{Fp6:i}=this,{Fp2:f}=i,c=i.mul01(t,n,o),u=i.mul1(r,s);return{c0:i.add(i.mulByNonresidue(u),c),c1:i.sub(i.sub(i.mul01(i.add(r,t),n,f.add(o,s)),c),
u)}}mul034({c0:t,c1:r},n,o,s){let{Fp6:i}=this,{Fp2:f}=i,c=i.create({c0:f.mul(t.c0,n),c1:f.mul(t.c1,n),c2:f.mul(t.c2,n)}),u=i.mul01(r,o,s),l=i.mul01(i.add(t,r),f.
add(n,o),s);return{c0:i.add(i.mulByNonresidue(u),c),c1:i.sub(l,i.add(c,u))}}_cyclotomicSquare({c0:t,c1:r}){let{Fp6:n}=this,{Fp2:o}=n,{c0:s,c1:i,c2:f}=t,{c0:c,c1:u,
c2:l}=r,{first:d,second:a}=o.Fp4Square(s,u),{first:h,second:x}=o.Fp4Square(c,f),{first:b,second:p}=o.Fp4Square(i,l),m=o.mulByNonresidue(p);return{c0:n.create({c0:o.
add(o.mul(o.sub(d,s),Zt),d),c1:o.add(o.mul(o.sub(h,i),Zt),h),c2:o.add(o.mul(o.sub(b,f),Zt),b)}),c1:n.create({c0:o.add(o.mul(o.add(m,c),Zt),m),c1:o.add(o.mul(o.add(
a,u),Zt),a),c2:o.add(o.mul(o.add(x,l),Zt),x)})}}_cyclotomicExp(t,r){let n=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)n=this._cyclotomicSquare(n),ws(r,o)&&(n=this.
mul(n,t));return n}};function ei(e){let t=jt(e.ORDER),r=new bo(t,e),n=new mo(r),o=new yo(n,e);return{Fp:t,Fp2:r,Fp6:n,Fp12:o}}var Dt=BigInt(0),dr=BigInt(1),Qt=BigInt(2),hr=BigInt(3),Ln=BigInt(4),Me=BigInt("0xd201000000010000"),Nc=Ie(Me),tn={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:Dt,b:Ln,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},Lc=jt(tn.n,{modFromBytes:!0,isLE:!0}),{Fp:G,Fp2:Y,Fp6:Uc,
Fp12:nt}=ei({ORDER:tn.p,X_LEN:Nc,FP2_NONRESIDUE:[dr,dr],Fp2mulByB:({c0:e,c1:t})=>{let r=G.mul(e,Ln),n=G.mul(t,Ln);return{c0:G.sub(r,n),c1:G.add(r,n)}},Fp12finalExponentiate:e=>{
let t=Me,r=nt.div(nt.frobeniusMap(e,6),e),n=nt.mul(nt.frobeniusMap(r,2),r),o=nt.conjugate(nt._cyclotomicExp(n,t)),s=nt.mul(nt.conjugate(nt._cyclotomicSquare(n)),
o),i=nt.conjugate(nt._cyclotomicExp(s,t)),f=nt.conjugate(nt._cyclotomicExp(i,t)),c=nt.mul(nt.conjugate(nt._cyclotomicExp(f,t)),nt._cyclotomicSquare(o)),u=nt.conjugate(
nt._cyclotomicExp(c,t)),l=nt.frobeniusMap(nt.mul(o,f),2),d=nt.frobeniusMap(nt.mul(i,n),3),a=nt.frobeniusMap(nt.mul(c,nt.conjugate(n)),1),h=nt.mul(nt.mul(u,nt.conjugate(
s)),n);return nt.mul(nt.mul(nt.mul(l,d),a),h)}}),{G2psi:ni,G2psi2:Rc}=ti(G,Y,Y.div(Y.ONE,Y.NONRESIDUE)),wo=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SS\
WU_RO_NUL_",encodeDST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:G.ORDER,m:2,k:128,expand:"xmd",hash:_n}),So={p:Y.ORDER,n:tn.n,h:BigInt("0x5d543a95414e7f10\
91d50792876a202cd91de4547085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:Y.ZERO,b:Y.fromBigTuple([Ln,Ln]),Gx:Y.fromBigTuple(
[BigInt("0x024aa2b2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d0\
9920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:Y.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9\
cc3baca289e193548608b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},xr=Un(G.toBytes(Dt),
{infinity:!0,compressed:!0});function pr(e){e=e.slice();let t=e[0]&224,r=!!(t>>7&1),n=!!(t>>6&1),o=!!(t>>5&1);return e[0]&=31,{compressed:r,infinity:n,sort:o,value:e}}
function Un(e,t){if(e[0]&224)throw new Error("setMask: non-empty mask");return t.compressed&&(e[0]|=128),t.infinity&&(e[0]|=64),t.sort&&(e[0]|=32),e}function qc(e,t,r){
let{BYTES:n,ORDER:o}=G,s=t.is0(),{x:i,y:f}=t.toAffine();if(r){if(s)return xr.slice();let c=!!(f*Qt/o);return Un(St(i,n),{compressed:!0,sort:c})}else return s?it(
Uint8Array.of(64),new Uint8Array(2*n-1)):it(St(i,n),St(f,n))}function Eo(e){e.assertValidity();let{BYTES:t,ORDER:r}=G,{x:n,y:o}=e.toAffine();if(e.is0())return xr.
slice();let s=!!(o*Qt/r);return Un(St(n,t),{compressed:!0,sort:s})}function Dc(e){let{compressed:t,infinity:r,sort:n,value:o}=pr(e),{BYTES:s,ORDER:i}=G;if(o.length===
48&&t){let f=Rt(o),c=G.create(f&Jt(G.BITS));if(r){if(c!==Dt)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:Dt,y:Dt}}let u=G.
add(G.pow(c,hr),G.create(tn.b)),l=G.sqrt(u);if(!l)throw new Error("invalid G1 point: compressed point");return l*Qt/i!==BigInt(n)&&(l=G.neg(l)),{x:G.create(c),y:G.
create(l)}}else if(o.length===96&&!t){let f=Rt(o.subarray(0,s)),c=Rt(o.subarray(s));if(r){if(f!==Dt||c!==Dt)throw new Error("G1: non-empty point at infinity");return re.
G1.Point.ZERO.toAffine()}return{x:G.create(f),y:G.create(c)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function ri(e){let{infinity:t,sort:r,
value:n}=pr(Et("signatureHex",e,48)),o=G.ORDER,s=re.G1.Point,i=Rt(n);if(t)return s.ZERO;let f=G.create(i&Jt(G.BITS)),c=G.add(G.pow(f,hr),G.create(tn.b)),u=G.sqrt(
c);if(!u)throw new Error("invalid G1 point: compressed");let l=BigInt(r);u*Qt/o!==l&&(u=G.neg(u));let d=s.fromAffine({x:f,y:u});return d.assertValidity(),d}function Mc(e,t,r){
let{BYTES:n,ORDER:o}=G,s=t.is0(),{x:i,y:f}=t.toAffine();if(r){if(s)return it(xr,St(Dt,n));let c=!!(f.c1===Dt?f.c0*Qt/o:f.c1*Qt/o);return it(Un(St(i.c1,n),{compressed:!0,
sort:c}),St(i.c0,n))}else{if(s)return it(Uint8Array.of(64),new Uint8Array(4*n-1));let{re:c,im:u}=Y.reim(i),{re:l,im:d}=Y.reim(f);return it(St(u,n),St(c,n),St(d,
n),St(l,n))}}function Bo(e){e.assertValidity();let{BYTES:t}=G;if(e.is0())return it(xr,St(Dt,t));let{x:r,y:n}=e.toAffine(),{re:o,im:s}=Y.reim(r),{re:i,im:f}=Y.reim(
n),u=!!((f>Dt?f*Qt:i*Qt)/G.ORDER&dr),l=o;return it(Un(St(s,t),{sort:u,compressed:!0}),St(l,t))}function Hc(e){let{BYTES:t,ORDER:r}=G,{compressed:n,infinity:o,sort:s,
value:i}=pr(e);if(!n&&!o&&s||!n&&o&&s||s&&o&&n)throw new Error("invalid encoding flag: "+(e[0]&224));let f=(c,u,l)=>Rt(c.slice(u,l));if(i.length===96&&n){if(o){
if(i.reduce((x,b)=>x!==0?b+1:b,0)>0)throw new Error("invalid G2 point: compressed");return{x:Y.ZERO,y:Y.ZERO}}let c=f(i,0,t),u=f(i,t,2*t),l=Y.create({c0:G.create(
u),c1:G.create(c)}),d=Y.add(Y.pow(l,hr),So.b),a=Y.sqrt(d),h=a.c1===Dt?a.c0*Qt/r:a.c1*Qt/r?dr:Dt;return a=s&&h>0?a:Y.neg(a),{x:l,y:a}}else if(i.length===192&&!n){
if(o){if(i.reduce((a,h)=>a!==0?h+1:h,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:Y.ZERO,y:Y.ZERO}}let c=f(i,0*t,1*t),u=f(i,1*t,2*t),l=f(i,2*
t,3*t),d=f(i,3*t,4*t);return{x:Y.fromBigTuple([u,c]),y:Y.fromBigTuple([d,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function oi(e){let{
ORDER:t}=G,{infinity:r,sort:n,value:o}=pr(Et("signatureHex",e)),s=re.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature lengt\
h, expected 96/192 bytes");let f=Rt(o.slice(0,i)),c=Rt(o.slice(i));if(r)return s.ZERO;let u=G.create(f&Jt(G.BITS)),l=G.create(c),d=Y.create({c0:l,c1:u}),a=Y.add(
Y.pow(d,hr),So.b),h=Y.sqrt(a);if(!h)throw new Error("Failed to find a square root");let{re:x,im:b}=Y.reim(h),p=BigInt(n),m=b>Dt&&b*Qt/t!==p,w=b===Dt&&x*Qt/t!==p;
(m||w)&&(h=Y.neg(h));let y=s.fromAffine({x:d,y:h});return y.assertValidity(),y}var re=Xs({fields:{Fp:G,Fp2:Y,Fp6:Uc,Fp12:nt,Fr:Lc},G1:{...tn,Fp:G,htfDefaults:{...wo,
m:1,DST:"BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(e,t)=>{let r=BigInt("0x5f19672fdf76ce51ba69c6076a0\
f77eaddb3a93be6f89688de17d813620a00022e01fffffffefffe"),n=new e(G.mul(t.X,r),t.Y,t.Z);return t.multiplyUnsafe(Me).negate().multiplyUnsafe(Me).equals(n)},clearCofactor:(e,t)=>t.
multiplyUnsafe(Me).add(t),mapToCurve:Zc,fromBytes:Dc,toBytes:qc,ShortSignature:{fromBytes(e){return Bt(e),ri(e)},fromHex(e){return ri(e)},toBytes(e){return Eo(e)},
toRawBytes(e){return Eo(e)},toHex(e){return pt(Eo(e))}}},G2:{...So,Fp:Y,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f1787\
31db956d82bf015d1212b02ec0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...wo},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:Fc,
isTorsionFree:(e,t)=>t.multiplyUnsafe(Me).negate().equals(ni(e,t)),clearCofactor:(e,t)=>{let r=Me,n=t.multiplyUnsafe(r).negate(),o=ni(e,t),s=t.double();return s=
Rc(e,s),s=s.subtract(o),o=n.add(o),o=o.multiplyUnsafe(r).negate(),s=s.add(o),s=s.subtract(n),s.subtract(t)},fromBytes:Hc,toBytes:Mc,Signature:{fromBytes(e){return Bt(
e),oi(e)},fromHex(e){return oi(e)},toBytes(e){return Bo(e)},toRawBytes(e){return Bo(e)},toHex(e){return pt(Bo(e))}}},params:{ateLoopSize:Me,r:tn.n,xNegative:!0,
twistType:"multiplicative"},htfDefaults:wo,hash:_n}),Cc=ao(Y,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97\
d6","0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6"],["0x0","0x11560bf17baa99bc32126fced787c88f984f87adf7ae0\
c7f9a208c6b4f20a4181472aaa9cb8d555526a9ffffffffc71a"],["0x11560bf17baa99bc32126fced787c88f984f87adf7ae0c7f9a208c6b4f20a4181472aaa9cb8d555526a9ffffffffc71e","0x8\
ab05f8bdd54cde190937e76bc3e447cc27c3d6fbd7063fcd104635a790520c0a395554e5c6aaaa9354ffffffffe38d"],["0x171d6541fa38ccfaed6dea691f5fb614cb14b4e7f4e810aa22d6108f142\
b85757098e38d0f671c7188e2aaaaaaaa5ed1","0x0"]],[["0x0","0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaa63"],["0\
xc","0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaa9f"],["0x1","0x0"]],[["0x1530477c7ab4113b59a4c18b076d11930f\
7da5d4a07f649bf54439d87d27e500fc8c25ebf8c92f6812cfc71c71c6d706","0x1530477c7ab4113b59a4c18b076d11930f7da5d4a07f649bf54439d87d27e500fc8c25ebf8c92f6812cfc71c71c6d\
706"],["0x0","0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97be"],["0x11560bf17baa99bc32126fced787c88f984f87adf7\
ae0c7f9a208c6b4f20a4181472aaa9cb8d555526a9ffffffffc71c","0x8ab05f8bdd54cde190937e76bc3e447cc27c3d6fbd7063fcd104635a790520c0a395554e5c6aaaa9354ffffffffe38f"],["0\
x124c9ad43b6cf79bfbf7043de3811ad0761b0f37a1e26286b0e977c69aa274524e79097a56dc4bd9e1b371c71c718b10","0x0"]],[["0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf\
6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffa8fb","0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffa8fb"],["0x0","\
0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffa9d3"],["0x12","0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf\
6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(e=>e.map(t=>Y.fromBigTuple(t.map(BigInt))))),Pc=ao(G,[["0x11a05f2b1e833340b809101dd998158\
56b303e88a2d7005ff2627b56cdb4e2c85610c2d5f2e62d6eaeac1662734649b7","0x17294ed3e943ab2f0588bab22147a81c7c17e75b2f6a8417f565e33c70d1e86b4838f2a6f318c356e834eef1b3\
cb83bb","0xd54005db97678ec1d1048c5d10a9a1bce032473295983e56878e501ec68e25c958c3e3d2a09729fe0179f9dac9edcb0","0x1778e7166fcc6db74e0609d307e55412d7f5e4656a8dbf25f\
1b33289f1b330835336e25ce3107193c5b388641d9b6861","0xe99726a3199f4436642b4b3e4118e5499db995a1257fb3f086eeb65982fac18985a286f301e77c451154ce9ac8895d9","0x1630c325\
0d7313ff01d1201bf7a74ab5db3cb17dd952799b9ed3ab9097e68f90a0870d2dcae73d19cd13c1c66f652983","0xd6ed6553fe44d296a3726c38ae652bfb11586264f0f8ce19008e218f9c86b2a8da2\
5128c1052ecaddd7f225a139ed84","0x17b81e7701abdbe2e8743884d1117e53356de5ab275b4db1a682c62ef0f2753339b7c8f8c8f475af9ccb5618e3f0c88e","0x80d3cf1f9a78fc47b90b33563b\
e990dc43b756ce79f5574a2c596c928c5d1de4fa295f296b74e956d71986a8497e317","0x169b1f8e1bcfa7c42e0c37515d138f22dd2ecb803a0c5c99676314baf4bb1b7fa3190b2edc0327797f2410\
67be390c9e","0x10321da079ce07e272d8ec09d2565b0dfa7dccdde6787f96d50af36003b14866f69b771f8c285decca67df3f1605fb7b","0x6e08c248e260e70bd1e962381edee3d31d79d7e22c83\
7bc23c0bf1bc24c6b68c24b1b80b64d391fa9c8ba2e8ba2d229"],["0x8ca8d548cff19ae18b2e62f4bd3fa6f01d5ef4ba35b48ba9c9588617fc8ac62b558d681be343df8993cf9fa40d21b1c","0x12\
561a5deb559c4348b4711298e536367041e8ca0cf0800c0126c2588c48bf5713daa8846cb026e9e5c8276ec82b3bff","0xb2962fe57a3225e8137e629bff2991f6f89416f5a718cd1fca64e00b11ace\
acd6a3d0967c94fedcfcc239ba5cb83e19","0x3425581a58ae2fec83aafef7c40eb545b08243f16b1655154cca8abc28d6fd04976d5243eecf5c4130de8938dc62cd8","0x13a8e162022914a80a6f1\
d5f43e7a07dffdfc759a12062bb8d6b44e833b306da9bd29ba81f35781d539d395b3532a21e","0xe7355f8e4e667b955390f7f0506c6e9395735e9ce9cad4d0a43bcef24b8982f7400d24bc4228f11c\
02df9a29f6304a5","0x772caacf16936190f3e0c63e0596721570f5799af53a1894e2e073062aede9cea73b3538f0de06cec2574496ee84a3a","0x14a7ac2a9d64a8b230b3f5b074cf01996e7f63c2\
1bca68a81996e1cdf9822c580fa5b9489d11e2d311f7d99bbdcc5a5e","0xa10ecf6ada54f825e920b3dafc7a3cce07f8d1d7161366b74100da67f39883503826692abba43704776ec3a79a1d641","0\
x95fc13ab9e92ad4476d6e3eb3a56680f682b4ee96f7d03776df533978f31c1593174e4b4b7865002d6384d168ecdd0a","0x00000000000000000000000000000000000000000000000000000000000\
0000000000000000000000000000000000001"],["0x90d97c81ba24ee0259d1f094980dcfa11ad138e48a869522b52af6c956543d3cd0c7aee9b3ba3c2be9845719707bb33","0x134996a104ee5811\
d51036d776fb46831223e96c254f383d0f906343eb67ad34d6c56711962fa8bfe097e75a2e41c696","0xcc786baa966e66f4a384c86a3b49942552e2d658a31ce2c344be4b91400da7d26d521628b00\
523b8dfe240c72de1f6","0x1f86376e8981c217898751ad8746757d42aa7b90eeb791c09e4a3ec03251cf9de405aba9ec61deca6355c77b0e5f4cb","0x8cc03fdefe0ff135caf4fe2a21529c419553\
6fbe3ce50b879833fd221351adc2ee7f8dc099040a841b6daecf2e8fedb","0x16603fca40634b6a2211e11db8f0a6a074a7d0d4afadb7bd76505c3d3ad5544e203f6326c95a807299b23ab13633a5f0",
"0x4ab0b9bcfac1bbcb2c977d027796b3ce75bb8ca2be184cb5231413c4d634f3747a87ac2460f415ec961f8855fe9d6f2","0x987c8d5333ab86fde9926bd2ca6c674170a05bfe3bdd81ffd038da6c2\
6c842642f64550fedfe935a15e4ca31870fb29","0x9fc4018bd96684be88c9e221e4da1bb8f3abd16679dc26c1e8b6e6a1f20cabe69d65201c78607a360370e577bdba587","0xe1bba7a1186bdb522\
3abde7ada14a23c42a0ca7915af6fe06985e7ed1e4d43b9b3f7055dd4eba6f2bafaaebca731c30","0x19713e47937cd1be0dfd0b8f1d43fb93cd2fcbcb6caf493fd1183e416389e61031bf3a5cce3fb\
afce813711ad011c132","0x18b46a908f36f6deb918c143fed2edcc523559b8aaf0c2462e6bfe7f911f643249d9cdf41b44d606ce07c8a4d0074d8e","0xb182cac101b9399d155096004f53f447aa7\
b12a3426b08ec02710e807b4633f06c851c1919211f20d4c04f00b971ef8","0x245a394ad1eca9b72fc00ae7be315dc757b3b080d4c158013e6632d3c40659cc6cf90ad1c232a6442d9d3f5db980133",
"0x5c129645e44cf1102a159f748c4a3fc5e673d81d7e86568d9ab0f5d396a7ce46ba1049b6579afb7866b1e715475224b","0x15e6be4e990f03ce4ea50b3b42df2eb5cb181d8f84965a3957add4fa9\
5af01b2b665027efec01c7704b456be69c8b604"],["0x16112c4c3a9c98b252181140fad0eae9601a6de578980be6eec3232b5be72e7a07f3688ef60c206d01479253b03663c1","0x1962d75c23812\
01e1a0cbd6c43c348b885c84ff731c4d59ca4a10356f453e01f78a4260763529e3532f6102c2e49a03d","0x58df3306640da276faaae7d6e8eb15778c4855551ae7f310c35a5dd279cd2eca6757cd63\
6f96f891e2538b53dbf67f2","0x16b7d288798e5395f20d23bf89edb4d1d115c5dbddbcd30e123da489e726af41727364f2c28297ada8d26d98445f5416","0xbe0e079545f43e4b00cc912f8228ddc\
c6d19c9f0f69bbb0542eda0fc9dec916a20b15dc0fd2ededda39142311a5001d","0x8d9e5297186db2d9fb266eaac783182b70152c65550d881c5ecd87b6f0f5a6449f38db9dfa9cce202c6477faaf9\
b7ac","0x166007c08a99db2fc3ba8734ace9824b5eecfdfa8d0cf8ef5dd365bc400a0051d5fa9c01a58b1fb93d1a1399126a775c","0x16a3ef08be3ea7ea03bcddfabba6ff6ee5a4375efa1f4fd7fe\
b34fd206357132b920f5b00801dee460ee415a15812ed9","0x1866c8ed336c61231a1be54fd1d74cc4f9fb0ce4c6af5920abc5750c4bf39b4852cfe2f7bb9248836b233d9d55535d4a","0x167a55cd\
a70a6e1cea820597d94a84903216f763e13d87bb5308592e7ea7d4fbc7385ea3d529b35e346ef48bb8913f55","0x4d2f259eea405bd48f010a01ad2911d9c6dd039bb61a6290e591b36e636a5c871a5\
c29f4f83060400f8b49cba8f6aa8","0xaccbb67481d033ff5852c1e48c50c477f94ff8aefce42d28c0f9a88cea7913516f968986f7ebbea9684b529e2561092","0xad6b9514c767fe3c3613144b45f\
1496543346d98adf02267d5ceef9a00d9b8693000763e3b90ac11e99b138573345cc","0x2660400eb2e4f3b628bdd0d53cd76f2bf565b94e72927c1cb748df27942480e420517bd8714cc80d1fadc13\
26ed06f7","0xe0fa1d816ddc03e6b24255e0d7819c171c40f65e273b853324efcd6356caa205ca2f570f13497804415473a1d634b8f","0x00000000000000000000000000000000000000000000000\
0000000000000000000000000000000000000000000000001"]].map(e=>e.map(t=>BigInt(t)))),jc=ho(G,{A:G.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8\
e8981aefd881ac98936f8da0e0f97f5cf428082d584c1d")),B:G.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98\
e172be0")),Z:G.create(BigInt(11))}),Gc=ho(Y,{A:Y.create({c0:G.create(Dt),c1:G.create(BigInt(240))}),B:Y.create({c0:G.create(BigInt(1012)),c1:G.create(BigInt(1012))}),
Z:Y.create({c0:G.create(BigInt(-2)),c1:G.create(BigInt(-1))})});function Zc(e){let{x:t,y:r}=jc(G.create(e[0]));return Pc(t,r)}function Fc(e){let{x:t,y:r}=Gc(Y.fromBigTuple(
e));return Cc(t,r)}var{G1:ii,G2:fi,fields:{Fp12:si,Fr:ci}}=re,Vc="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",Kc=48;function ai(e,t){try{let r=e.fromBytes(t);return r.assertValidity(),
!r.is0()&&et(r.toBytes(!0),t)?r:null}catch{return null}}var vo=e=>ai(ii.Point,e),_o=e=>ai(fi.Point,e),br=e=>ii.hashToCurve(e,{DST:Vc}),Ao=({c0:e,c1:t})=>$(...[t,
e].flatMap(r=>[r.c2,r.c1,r.c0]).flatMap(r=>[r.c1,r.c0]).map(r=>St(r,Kc))),mr=()=>Rt(Se(64))%(ci.ORDER-1n)+1n;function Oo(e,t){let r=mr();return e.multiply(r).add(
e.multiply(ci.sub(t,r)))}var ln=class e{constructor(t,r){this.bytes=t,this.hex=pt(t),this.point=r}static from(t){let r=t&&_o(t);return t&&r&&new e(t,r)}signed(t,r){
let n=vo(r);return n!==null&&si.eql(re.pairingBatch([{g1:n.negate(),g2:fi.Point.BASE},{g1:br(t),g2:this.point}]),si.ONE)}},Rn=null;function kt(e){if(!Rn||Rn.hex!==
e){let t=te(String(e).trim());if(Rn=ln.from(t),!Rn)throw new TypeError("this is not the key of a cluster"+(t?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return Rn}var Lt=class e{#t;constructor(t){A(typeof t=="object"&&t!==null&&!Array.isArray(t),"encoding","expected a JSON object"),this.#t=t}object(t){return new e(this.#t[t])}any(t){
return this.#t[t]??null}array(t){let r=this.#t[t]??[];return A(Array.isArray(r),"encoding",`${t} is not an array`),r}flag(t){return this.any(t)!==null&&this.boolean(
t)}boolean(t){let r=this.#t[t];return A(typeof r=="boolean","encoding",`${t} is neither true nor false`),r}integer(t){let r=this.#t[t]??0;return A(typeof r=="nu\
mber"&&Number.isSafeInteger(r)&&r>=0,"encoding",`${t} is not an integer from 0 to 2^53 - 1`),r}string(t){let r=this.#t[t]??"";return A(typeof r=="string","encod\
ing",`${t} is not a string`),r}base64(t){let r=Le(this.string(t));return A(r,"encoding",`${t} is not base64`),r}hex(t,r){let n=(this.#t[t]??null)===null?new Uint8Array(
r??0):te(this.string(t));return A(n,"encoding",`${t} is not hexadecimal`),A(r===void 0||n.length===r,"encoding",`${t} does not have ${r} bytes`),n}};function qn(e){let t=Object.prototype.toString.call(e);return t==="[object ArrayBuffer]"?new Uint8Array(e):t==="[object Uint8Array]"&&ArrayBuffer.isView(e)?new Uint8Array(
e.buffer,e.byteOffset,e.byteLength):null}var zc=1<<20;function ui(e,t){let r=typeof e=="string"?e:qn(e);if(r===null)throw new TypeError(`${t} is neither text no\
r bytes`);if(r.length>zc)throw new TypeError(`${t} is too large`);return typeof r=="string"?r.replace(/^\uFEFF/,""):Io(r)}var Io=e=>new TextDecoder(e[0]===255?"\
utf-16le":e[0]===254?"utf-16be":"utf-8").decode(e),$c=/PRIVATE KEY-----|PuTTY-User-Key-File|b3BlbnNzaC1rZXktdj|CAQ[AE]wBQYDK2VwBCIE|LS0tLS1CRUdJTiB(PUEVOU1NI|QUklWQVRF)/,
ko=e=>$c.test(e);function li(e){let t=qn(e);return t?Io(t):typeof e=="string"?e:null}function di(e){try{return JSON.parse(e.trim())}catch{throw new Ht("encoding","the text is no\
t JSON")}}function be(e){let t=li(e);return t===null?e:di(t)}function hi(e){let t=li(e);if(t!==null)return t.split(/(?<=\})[ \t\r]*\n\s*(?=\{)/).flatMap(di);if(typeof e==
"object"&&e!==null&&Symbol.iterator in e)return e;if(Object.prototype.toString.call(e)==="[object Object]")return[e];throw new TypeError("the proof of a topic i\
s an array of pages, one page, or the text or bytes of a file with them")}var en=ee(Ft({header:qe,certificate:At,key:At,members:qt}));function yr(e,t,r){let n=r&&ln.from(te(r.named));return!n||n.hex===t.hex||!n.signed(r.message,r.certificate)?
new Ht("key",e):Object.assign(new Ht("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function xi(e,t,r){t.forEach(
({header:s,key:i,members:f},c)=>{A(s.last&&et(s.next,ot("abad/next/v1",i,f)),"key","a link's block does not name its key"),A(c===0||s.era>t[c-1].header.era,"key",
"the links are not in the order of their eras")});let n=[],o=e;for(let s of t.slice(t.findLastIndex(i=>et(i.key,e.bytes))+1)){if(!o.signed(sr(s.header),s.certificate))
throw n.length===0?yr("the links do not begin with the trusted key",o,r):new Ht("key","a link is not signed by the key before it");n.push({era:s.header.era,key:o});
let i=ln.from(s.key);A(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:n}}function gr(e,t,r,n){let{key:o,earlier:s}=xi(e,t,r);if(r.named!==""&&r.named!==
o.hex)throw yr("the proof names a key that does not follow from the trusted one",o,r);return A(o.signed(r.message,r.certificate),"certificate",`the ${n} is not \
signed by this key`),{key:o,earlier:s}}function Yc(e,t){vt(arguments,2);let r=kt(e),n=new Lt(be(t)),o=n.string("key"),s=xi(r,zt(en,n.base64("links"),"encoding"));
return A(s.key.hex===o,"key","the links do not lead to the named key"),{key:o}}var Dn=({topic:e,value:t})=>$("abad/attested/v1",ot(e),ot(t));function Xc(e,t){vt(arguments,2);let r=kt(e),n=new Lt(be(t)),o=n.string("name"),s=n.boolean("value"),
i=n.object("proof"),f=i.string("key"),c=i.hex("certificate"),u=$("abad/decided/v1",i.hex("cluster",32),Te(i.integer("era")),ot(o),Uint8Array.of(Number(s))),l=r.
signed(u,c);if(!l&&f!==""&&f!==r.hex)throw yr("the decision names another key",r,{named:f,message:u,certificate:c});return A(l,"certificate","the decision is no\
t signed by this key"),{name:o,value:s}}function Wc(e,t){vt(arguments,2);let r=kt(e),n=new Lt(be(t)),o={topic:n.string("topic"),value:n.base64("value")};return A(
r.signed(Dn(o),n.hex("certificate")),"certificate","the attestation is not signed by this key"),o}function Qc(e,t){vt(arguments,2);let r=kt(e),n=new Lt(be(t)),o=n.
integer("round"),s=n.hex("signature"),i=ot(s);return A(n.string("randomness")===pt(i),"value","the randomness is not the hash of the signature"),A(r.signed(ot(Te(
o)),s),"certificate","the round is not signed by this key"),{round:o,randomness:i}}var He=BigInt(0),Tt=BigInt(1),To=BigInt(2),Jc=BigInt(8);function ta(e,t,r,n){let o=e.sqr(r),s=e.sqr(n),i=e.add(e.mul(t.a,o),s),f=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));
return e.eql(i,f)}function ea(e,t={}){let r=ur("edwards",e,t,t.FpFnLE),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i}=s;de(t,{},{uvRatio:"function"});let f=To<<BigInt(o.BYTES*8)-
Tt,c=p=>n.create(p),u=t.uvRatio||((p,m)=>{try{return{isValid:!0,value:n.sqrt(n.div(p,m))}}catch{return{isValid:!1,value:He}}});if(!ta(n,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(p,m,w=!1){let y=w?Tt:He;return tr("coordinate "+p,m,y,f),m}function d(p){if(!(p instanceof x))throw new Error("E\
xtendedPoint expected")}let a=ke((p,m)=>{let{X:w,Y:y,Z:E}=p,S=p.is0();m==null&&(m=S?Jc:n.inv(E));let U=c(w*m),L=c(y*m),j=n.mul(E,m);if(S)return{x:He,y:Tt};if(j!==
Tt)throw new Error("invZ was invalid");return{x:U,y:L}}),h=ke(p=>{let{a:m,d:w}=s;if(p.is0())throw new Error("bad point: ZERO");let{X:y,Y:E,Z:S,T:U}=p,L=c(y*y),j=c(
E*E),k=c(S*S),v=c(k*k),N=c(L*m),O=c(k*c(N+j)),g=c(v+c(w*c(L*j)));if(O!==g)throw new Error("bad point: equation left != right (1)");let B=c(y*E),_=c(S*U);if(B!==
_)throw new Error("bad point: equation left != right (2)");return!0});class x{constructor(m,w,y,E){this.X=l("x",m),this.Y=l("y",w),this.Z=l("z",y,!0),this.T=l("\
t",E),Object.freeze(this)}static CURVE(){return s}static fromAffine(m){if(m instanceof x)throw new Error("extended point not allowed");let{x:w,y}=m||{};return l(
"x",w),l("y",y),new x(w,y,Tt,c(w*y))}static fromBytes(m,w=!1){let y=n.BYTES,{a:E,d:S}=s;m=Wr(Oe(m,y,"point")),Xe(w,"zip215");let U=Wr(m),L=m[y-1];U[y-1]=L&-129;
let j=Ct(U),k=w?f:n.ORDER;tr("point.y",j,He,k);let v=c(j*j),N=c(v-Tt),O=c(S*v-E),{isValid:g,value:B}=u(N,O);if(!g)throw new Error("bad point: invalid y coordina\
te");let _=(B&Tt)===Tt,R=(L&128)!==0;if(!w&&B===He&&R)throw new Error("bad point: x=0 and x_0=1");return R!==_&&(B=c(-B)),x.fromAffine({x:B,y:j})}static fromHex(m,w=!1){
return x.fromBytes(Et("point",m),w)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(m=8,w=!0){return b.createCache(this,m),w||this.
multiply(To),this}assertValidity(){h(this)}equals(m){d(m);let{X:w,Y:y,Z:E}=this,{X:S,Y:U,Z:L}=m,j=c(w*L),k=c(S*E),v=c(y*L),N=c(U*E);return j===k&&v===N}is0(){return this.
equals(x.ZERO)}negate(){return new x(c(-this.X),this.Y,this.Z,c(-this.T))}double(){let{a:m}=s,{X:w,Y:y,Z:E}=this,S=c(w*w),U=c(y*y),L=c(To*c(E*E)),j=c(m*S),k=w+y,
v=c(c(k*k)-S-U),N=j+U,O=N-L,g=j-U,B=c(v*O),_=c(N*g),R=c(v*g),F=c(O*N);return new x(B,_,F,R)}add(m){d(m);let{a:w,d:y}=s,{X:E,Y:S,Z:U,T:L}=this,{X:j,Y:k,Z:v,T:N}=m,
O=c(E*j),g=c(S*k),B=c(L*y*N),_=c(U*v),R=c((E+S)*(j+k)-O-g),F=_-B,T=_+B,C=c(g-w*O),P=c(R*F),Z=c(T*C),V=c(R*C),gt=c(F*T);return new x(P,Z,gt,V)}subtract(m){return this.
add(m.negate())}multiply(m){if(!o.isValidNot0(m))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:w,f:y}=b.cached(this,m,E=>Wt(x,E));return Wt(
x,[w,y])[0]}multiplyUnsafe(m,w=x.ZERO){if(!o.isValid(m))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return m===He?x.ZERO:this.is0()||m===Tt?this:
b.unsafe(this,m,y=>Wt(x,y),w)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return b.unsafe(this,s.n).is0()}toAffine(m){return a(this,m)}clearCofactor(){
return i===Tt?this:this.multiplyUnsafe(i)}toBytes(){let{x:m,y:w}=this.toAffine(),y=n.toBytes(w);return y[y.length-1]|=m&Tt?128:0,y}toHex(){return pt(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(m){
return Wt(x,m)}static msm(m,w){return cn(x,o,m,w)}_setWindowSize(m){this.precompute(m)}toRawBytes(){return this.toBytes()}}x.BASE=new x(s.Gx,s.Gy,Tt,c(s.Gx*s.Gy)),
x.ZERO=new x(He,Tt,Tt,He),x.Fp=n,x.Fn=o;let b=new fn(x,o.BITS);return x.BASE.precompute(8),x}var wr=class{constructor(t){this.ep=t}static fromBytes(t){on()}static fromHex(t){
on()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(t){return this.
ep.toAffine(t)}toHex(){return pt(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(t){return this.assertSame(t),
this.init(this.ep.add(t.ep))}subtract(t){return this.assertSame(t),this.init(this.ep.subtract(t.ep))}multiply(t){return this.init(this.ep.multiply(t))}multiplyUnsafe(t){
return this.init(this.ep.multiplyUnsafe(t))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(t,r){return this.
init(this.ep.precompute(t,r))}toRawBytes(){return this.toBytes()}};function na(e,t,r={}){if(typeof t!="function")throw new Error('"hash" function param is requi\
red');de(r,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:n}=r,{BASE:o,Fp:s,Fn:i}=e,
f=r.randomBytes||Se,c=r.adjustScalarBytes||(v=>v),u=r.domain||((v,N,O)=>{if(Xe(O,"phflag"),N.length||O)throw new Error("Contexts/pre-hash are not supported");return v});
function l(v){return i.create(Ct(v))}function d(v){let N=E.secretKey;v=Et("private key",v,N);let O=Et("hashed private key",t(v),2*N),g=c(O.slice(0,N)),B=O.slice(
N,2*N),_=l(g);return{head:g,prefix:B,scalar:_}}function a(v){let{head:N,prefix:O,scalar:g}=d(v),B=o.multiply(g),_=B.toBytes();return{head:N,prefix:O,scalar:g,point:B,
pointBytes:_}}function h(v){return a(v).pointBytes}function x(v){return v===void 0?Uint8Array.of():Et("context",v)}function b(v,...N){let O=it(...N);return l(t(
u(O,v,!!n)))}function p(v,N,O={}){v=Et("message",v);let g=x(O.context);n&&(v=n(v));let{prefix:B,scalar:_,pointBytes:R}=a(N),F=b(g,B,v),T=o.multiply(F).toBytes(),
C=b(g,T,R,v),P=i.create(F+C*_);if(!i.isValid(P))throw new Error("sign failed: invalid s");let Z=it(T,i.toBytes(P));return Oe(Z,E.signature,"result")}let m={zip215:!0};
function w(v,N,O,g=m){let{context:B,zip215:_}=g,R=E.signature;v=Et("signature",v,R),N=Et("message",N),O=Et("publicKey",O,E.publicKey),_!==void 0&&Xe(_,"zip215"),
n&&(N=n(N));let F=R/2,T=v.subarray(0,F),C=Ct(v.subarray(F,R)),P,Z,V;try{P=e.fromBytes(O,_),Z=e.fromBytes(T,_),V=o.multiplyUnsafe(C)}catch{return!1}if(!_&&P.isSmallOrder())
return!1;let gt=b(x(B),Z.toBytes(),P.toBytes(),N);return Z.add(P.multiplyUnsafe(gt)).subtract(V).clearCofactor().is0()}let y=s.BYTES,E={secretKey:y,publicKey:y,
signature:2*y,seed:y};function S(v=f(E.seed)){return Oe(v,E.seed,"seed")}function U(v){let N=k.randomSecretKey(v);return{secretKey:N,publicKey:h(N)}}function L(v){
return se(v)&&v.length===i.BYTES}function j(v,N){try{return!!e.fromBytes(v,N)}catch{return!1}}let k={getExtendedPublicKey:a,randomSecretKey:S,isValidSecretKey:L,
isValidPublicKey:j,toMontgomery(v){let{y:N}=e.fromBytes(v),O=E.publicKey,g=O===32;if(!g&&O!==57)throw new Error("only defined for 25519 and 448");let B=g?s.div(
Tt+N,Tt-N):s.div(N-Tt,N+Tt);return s.toBytes(B)},toMontgomerySecret(v){let N=E.secretKey;Oe(v,N);let O=t(v.subarray(0,N));return c(O).subarray(0,N)},randomPrivateKey:S,
precompute(v=8,N=e.BASE){return N.precompute(v,!1)}};return Object.freeze({keygen:U,getPublicKey:h,sign:p,verify:w,utils:k,Point:e,lengths:E})}function ra(e){let t={
a:e.a,d:e.d,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=jt(t.n,e.nBitLength,!0),o={Fp:r,Fn:n,uvRatio:e.uvRatio},s={randomBytes:e.randomBytes,adjustScalarBytes:e.
adjustScalarBytes,domain:e.domain,prehash:e.prehash,mapToCurve:e.mapToCurve};return{CURVE:t,curveOpts:o,hash:e.hash,eddsaOpts:s}}function oa(e,t){let r=t.Point;
return Object.assign({},t,{ExtendedPoint:r,CURVE:e,nBitLength:r.Fn.BITS,nByteLength:r.Fn.BYTES})}function pi(e){let{CURVE:t,curveOpts:r,hash:n,eddsaOpts:o}=ra(e),
s=ea(t,r),i=na(s,n,o);return oa(e,i)}var sa=BigInt(0),me=BigInt(1),bi=BigInt(2),bl=BigInt(3),ia=BigInt(5),fa=BigInt(8),dn=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
Mn={p:dn,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:fa,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function ca(e){let t=BigInt(10),r=BigInt(20),n=BigInt(40),o=BigInt(80),
s=dn,f=e*e%s*e%s,c=ne(f,bi,s)*f%s,u=ne(c,me,s)*e%s,l=ne(u,ia,s)*u%s,d=ne(l,t,s)*l%s,a=ne(d,r,s)*d%s,h=ne(a,n,s)*a%s,x=ne(h,o,s)*h%s,b=ne(x,o,s)*h%s,p=ne(b,t,s)*
l%s;return{pow_p_5_8:ne(p,bi,s)*e%s,b2:f}}function aa(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}var No=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function Ro(e,t){let r=dn,n=yt(t*t*t,r),o=yt(n*n*t,r),s=ca(e*o).pow_p_5_8,i=yt(e*n*s,r),f=yt(t*i*i,r),c=i,u=yt(i*No,r),l=f===e,d=f===
yt(-e,r),a=f===yt(-e*No,r);return l&&(i=c),(d||a)&&(i=u),he(i,r)&&(i=yt(-i,r)),{isValid:l||d,value:i}}var Ce=jt(Mn.p,{isLE:!0}),ua=jt(Mn.n,{isLE:!0}),la={...Mn,
Fp:Ce,hash:Ye,adjustScalarBytes:aa,uvRatio:Ro},Vt=pi(la);var Lo=No,da=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),ha=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),xa=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),pa=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),mi=e=>Ro(me,e),ba=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),Uo=e=>Vt.Point.
Fp.create(Ct(e)&ba);function yi(e){let{d:t}=Mn,r=dn,n=m=>Ce.create(m),o=n(Lo*e*e),s=n((o+me)*xa),i=BigInt(-1),f=n((i-t*o)*n(o+t)),{isValid:c,value:u}=Ro(s,f),l=n(
u*e);he(l,r)||(l=n(-l)),c||(u=l),c||(i=o);let d=n(i*(o-me)*pa-f),a=u*u,h=n((u+u)*f),x=n(d*da),b=n(me-a),p=n(me+a);return new Vt.Point(n(h*p),n(b*x),n(x*p),n(h*b))}
function ma(e){Bt(e,64);let t=Uo(e.subarray(0,32)),r=yi(t),n=Uo(e.subarray(32,64)),o=yi(n);return new ce(r.add(o))}var ce=class e extends wr{constructor(t){super(
t)}static fromAffine(t){return new e(Vt.Point.fromAffine(t))}assertSame(t){if(!(t instanceof e))throw new Error("RistrettoPoint expected")}init(t){return new e(
t)}static hashToCurve(t){return ma(Et("ristrettoHash",t,64))}static fromBytes(t){Bt(t,32);let{a:r,d:n}=Mn,o=dn,s=E=>Ce.create(E),i=Uo(t);if(!et(Ce.toBytes(i),t)||
he(i,o))throw new Error("invalid ristretto255 encoding 1");let f=s(i*i),c=s(me+r*f),u=s(me-r*f),l=s(c*c),d=s(u*u),a=s(r*n*l-d),{isValid:h,value:x}=mi(s(a*d)),b=s(
x*u),p=s(x*b*a),m=s((i+i)*b);he(m,o)&&(m=s(-m));let w=s(c*p),y=s(m*w);if(!h||he(y,o)||w===sa)throw new Error("invalid ristretto255 encoding 2");return new e(new Vt.
Point(m,w,me,y))}static fromHex(t){return e.fromBytes(Et("ristrettoHex",t,32))}static msm(t,r){return cn(e,Vt.Point.Fn,t,r)}toBytes(){let{X:t,Y:r,Z:n,T:o}=this.
ep,s=dn,i=p=>Ce.create(p),f=i(i(n+r)*i(n-r)),c=i(t*r),u=i(c*c),{value:l}=mi(i(f*u)),d=i(l*f),a=i(l*c),h=i(d*a*o),x;if(he(o*h,s)){let p=i(r*Lo),m=i(t*Lo);t=p,r=m,
x=i(d*ha)}else x=a;he(t*h,s)&&(r=i(-r));let b=i((n-r)*x);return he(b,s)&&(b=i(-b)),Ce.toBytes(b)}equals(t){this.assertSame(t);let{X:r,Y:n}=this.ep,{X:o,Y:s}=t.ep,
i=u=>Ce.create(u),f=i(r*s)===i(n*o),c=i(n*s)===i(r*o);return f||c}is0(){return this.equals(e.ZERO)}};ce.BASE=new ce(Vt.Point.BASE);ce.ZERO=new ce(Vt.Point.ZERO);
ce.Fp=Ce;ce.Fn=ua;var ya={Point:ce};var gi=32,wi=$("\0\0\0\vssh-ed25519\0\0\0 "),Ei=Uint8Array.of(48,42,48,5,6,3,43,101,112,3,33,0),ga=/^(---- BEGIN SSH2 PUBLIC KEY ----|-----BEGIN PUBLIC KEY-----)$/,
wa=/^(---- END SSH2 PUBLIC KEY ----|-----END PUBLIC KEY-----)$/,Ea=/^(sk-)?(ssh-(ed25519|rsa|dss)|ecdsa-sha2-nistp\d{3})(-cert-v01)?(@openssh\.com)?$/,Ba=/^@|=|(^|,)(restrict|cert-authority|verify-required|no-touch-required|(no-)?(pty|user-rc|(agent|port|x11)-forwarding))(,|$)/i,
Sa=/AAAA[A-Za-z0-9+/]{60}/,Pe='a public key like "ssh-ed25519 AAAA..."',va=e=>new TypeError(`this key has the type ${e}: writers have plain Ed25519 keys, not ce\
rtificates or keys on a security token`),Er=(e,t)=>t?.length===e.length+gi&&et(t.subarray(0,e.length),e)?t.slice(e.length):null;function _a(e){let t=e.split(/\s+/),
r=t.findIndex(o=>Ea.test(o));if(e.startsWith("SHA256:"))throw new TypeError(`this is a fingerprint, and not ${Pe}`);if(e.startsWith("{"))throw new TypeError(`th\
is is JSON, such as a JWK, and not ${Pe}`);if(e.startsWith("-----BEGIN "))throw new TypeError(`this is a certificate or another kind of PEM, and not ${Pe}`);if(r<
0)throw new TypeError(`this is not ${Pe}, or the content of a file with one`);if(Sa.test(t.slice(r+2).join(" "))||(t[r+1]??"").includes("ssh-"))throw new TypeError(
"one line has several keys: give each a line of its own");if(t[r]!=="ssh-ed25519")throw va(t[r]);if(r>1||r===1&&Ba.test(t[0]))throw new TypeError("this line of \
authorized_keys or allowed_signers has options before the key, which a topic cannot enforce: remove them");let n=Er(wi,Le(t[r+1]??""));if(!n)throw new TypeError(
"this public key is damaged");return n}function Aa(e){let t=e.filter((o,s)=>!o.includes(":")&&!e[s-1]?.endsWith("\\")),r=Le(t.join("")),n=Er(wi,r)??Er(Ei,r);if(!n)
throw new TypeError("this public key of RFC 4716 or PEM is damaged, or is not an Ed25519 key");return n}function Bi(e){let t=qn(e),r=Er(Ei,t);if(r)return[r];if(t?.
length===gi)throw new TypeError(`32 raw bytes could be a private key: pass ${Pe}, or its export as "spki"`);if(!t&&typeof e!="string")throw new TypeError(`this \
is not ${Pe}: pass the publicKey of a signer, or the export of a CryptoKey or KeyObject as "spki"`);let n=ui(e,"the key");if(ko(n)||t&&ko(Ne(t)))throw new TypeError(
`this is a private key, and not ${Pe}`);let o=[],s=null;for(let i of n.split(/[\r\n]+/).map(f=>f.trim()))s&&wa.test(i)?(o.push(Aa(s)),s=null):s?s.push(i):ga.test(
i)?s=[]:i!==""&&!i.startsWith("#")&&o.push(_a(i));if(s)throw new TypeError("this public key of RFC 4716 or PEM lacks its last line");if(o.length===0)throw new TypeError(
`this is empty, and not ${Pe}`);return o}var xn="ssh-ed25519",Ai="abad-entry",Oi="sha512",Si=`-----BEGIN SSH SIGNATURE-----
`,vi=`-----END SSH SIGNATURE-----
`,Oa=32,_i=64,Ia=255,ka=100,Ta=512,hn=(...e)=>$(...e.flatMap(t=>{let r=$(t),n=new Uint8Array(4);return Yt(n).setUint32(0,r.length),[n,r]})),qo=e=>`${xn} ${Ne(hn(
xn,e))}`,pn="ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"+"A".repeat(43);function Do(e){let t=e.length===pn.length?Le(e.slice(xn.length+1))?.slice(-Oa):null;return t&&
qo(t)===e?t:null}function nn(e){let t=typeof e=="string"&&Do(e);if(t)return{text:e,bytes:t};let[r,...n]=Bi(e),o=qo(r);if(n.some(s=>qo(s)!==o))throw new TypeError(
"this has several keys, where one is needed");return{text:o,bytes:r}}function Na(e){return vt(arguments,1),"SHA256:"+Ne(ot(hn(xn,nn(e).bytes))).replace("=","")}
var Ii=e=>e.length<=Ia&&e.split("/").every(t=>/^[a-z0-9._@:+-]+$/.test(t)&&t!=="."&&t!==".."),Hn=e=>e?`owner ${e.owner}
`+[...e.writers,...e.anybody?["anybody"]:[]].map(t=>`writer ${t}
`).join(""):"",ki=({owner:e,writers:t,anybody:r})=>e!==pn&&t.length<=(r?0:ka),La=/^abad-entry\/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce [\w-]{1,64}\n(?:if-(count|version) (0|[1-9]\d{0,15})\n)?\n$/;
function Ti(e){let[,t,r,n,o="0"]=La.exec(e)??[];return!t||!Number.isSafeInteger(Number(o))?null:{cluster:t,topic:r,change:n==="version",ifCount:n==="count"?Number(
o):null}}function Ni(e,t){let r=e.length<=Ta&&Le(e.slice(Si.length,-vi.length).replaceAll(`
`,""))?.slice(-_i);if(!r||r.length!==_i)return null;let n=$("SSHSIG\0\0\0",hn(hn(xn,t),Ai,_t,Oi,hn(xn,r)));return e===Si+Ne(n).replace(/.{1,70}/g,`$&
`)+vi?r:null}var Ua=e=>$("SSHSIG",hn(Ai,_t,Oi,Ye(e)));function Li(e,t,r){let{Point:n}=Vt,o=r.subarray(0,32),s=Ct(r.subarray(32)),i=n.Fn.create(Ct(Ye($(o,e,Ua(t)))));
try{return n.BASE.multiplyUnsafe(s).subtract(n.fromBytes(e,!0).multiplyUnsafe(i)).subtract(n.fromBytes(o,!0)).isSmallOrder()}catch{return!1}}var je=32,Mo=72,Ra=16,qa=0,Da=1,Ma=80,Ha=88,Ho=98,bn=new Uint8Array(je);function Sr({topic:e,writer:t,changes:r}){let n=ot(r?"c":t?"w":"e",t?nn(t).bytes:bn,e);return n.
set(ot(e).subarray(0,3)),n}var vr=(e,t)=>$(t.digest,nn(t.writer).bytes,...[t.block,t.index,t.time,t.number].map(Te),Uint8Array.of(t.change?1:0,e.length),e,Hn(t.
policy));function _r(e){let t=r=>e.length<Ho?0:Number(Yt(e).getBigUint64(r));return{number:t(Ha),time:t(Ma)}}function Ui(e){let t=new TextDecoder().decode(e.subarray(
Ho+e[Ho-1])).split(`
`).slice(0,-1),[r,...n]=t.map(s=>s.slice(s.indexOf(" ")+1)),o=n[0]==="anybody";return{owner:r,writers:o?[]:n,anybody:o}}function Ar(e,t,r){let n={count:0n,root:bn},
o=0;for(let s=e;!et(s,bn);o++){let i=r[o];if(A(i&&et(ot(i),s),"list","the path does not lead from the signed root"),i[0]===Da&&i.length===1+Ra*je&&o<2*je){let c=1+
je*(o%2?t[o>>1]&15:t[o>>1]>>4);s=i.subarray(c,c+je);continue}A(i[0]===qa&&i.length%Mo===1,"list","a node of the map is malformed");let f=1;for(;f<i.length&&!et(
i.subarray(f,f+je),t);)f+=Mo;f<i.length&&(n={count:Yt(i).getBigUint64(f+je),root:i.subarray(f+je+8,f+Mo)}),s=bn}return A(o===r.length,"list","the path is too lo\
ng"),n}function Or(e,t,r,n){let o=t+r.length,s=new Map,i=0;function f(c,u){if(c===u)return bn;let l=s.get(`${c} ${u}`);if(l)return l;if(u<=t||c>=o)l=n[i++]??bn;else if(u-
c===1)l=fr(r[c-t]);else{let d=Ri(c,u);l=An(f(c,d),f(d,u))}return s.set(`${c} ${u}`,l),l}return A(et(f(0,e.count),e.root)&&i===n.length,"range","the entries are \
not those of the signed list"),f}function Ri(e,t){let r=1;for(;2*r<t-e;)r*=2;return e+r}function Br(e,t,r,n){if(t<=r||e>=n)return[[e,t]];if(e>=r&&t<=n)return[];
let o=Ri(e,t);return[...Br(e,o,r,n),...Br(o,t,r,n)]}var qi=1e3,Di=32;function Ir(e){let t=e??pn;return A(typeof t=="string"&&Do(t),"encoding","a writer's key is malformed"),t}var Ca=e=>({owner:Ir(e.any("owner")),
writers:e.array("writers").map(Ir),anybody:e.flag("anybody")});function Pa(e){let t=new Lt(e??{});return{number:t.integer("number"),block:t.integer("block"),index:t.
integer("index"),time:t.integer("time"),writer:Ir(t.any("writer")),digest:t.hex("digest",Di),change:t.flag("change"),policy:t.any("policy")===null?null:Ca(t.object(
"policy")),pruned:t.flag("pruned"),header:t.string("header"),value:t.base64("value"),signature:t.string("signature")}}function mn(e){let t=new Lt(e),r=t.array("\
entries");A(r.length<=qi,"encoding",`the page has more than ${qi} entries`);let n={cluster:pt(t.hex("cluster",Di)),topic:t.string("topic"),writer:t.any("writer")===
null?null:Ir(t.any("writer")),changes:t.flag("changes"),height:t.integer("height"),count:t.integer("count"),offset:t.integer("offset"),entries:r.map(Pa),named:t.
string("key"),proof:t.base64("proof")};return A(Ii(n.topic),"encoding","no topic can have this name"),A(!(n.changes&&n.writer),"encoding","the page is of two li\
sts"),n}var ja=Ft({header:qe,root:qt,certificate:At,links:en},{links:[]}),Pn=Ft({head:ja,nodes:ee(At),hashes:ee(qt),before:At},{nodes:[],hashes:[],before:_t}),Ga={topic:String,
writer:String,changes:os,since:En,limit:Ee(Be(0)),offset:Ee(Be(0)),from:Ee(Be(0)),last:Ee(Be(1))},Mi=({from:e,since:t},{number:r,time:n})=>r<(e??0)||n<new Date(
t||0).getTime();function Za(e,t){let{policy:r}=t,n=`entry ${t.number}`;if(A(t.change||!r||t.number===1&&Hn(r)===`owner ${t.writer}
`,"entry",`${n} cannot have set this policy`),t.pruned&&t.header===""&&t.value.length===0&&t.signature==="")return;let o=nn(t.writer).bytes,s=Ti(t.header),i=Ni(
t.signature,o),f=$(t.header,t.value);A(s&&i&&t.value.length>0&&t.writer!==pn,"entry",`${n} is malformed`),A(!t.pruned&&et(ot(o,f),t.digest),"entry",`${n}: its h\
eader, value, writer and digest do not fit together`),A(s.cluster===e.cluster&&s.topic===e.topic,"entry",`${n} is signed for another cluster or topic`),A(t.change===
s.change&&(!t.change||r&&ki(r)&&et(t.value,$(Hn(r)))),"entry",`${n} is not the change that is signed`),A(s.ifCount===null||s.ifCount+1===t.number,"entry",`${n} \
is signed for another number`),A(Li(o,f,i),"entry",`${n}: the signature does not match the message and the writer's key`)}var Cn=class{query;count=0;#t;#n;#e;constructor(t,r){
vt(arguments,2);let{from:n,since:o,last:s,offset:i}=Yn({...r,since:r?.since||void 0},Ga);if([n,o,s,i].filter(Boolean).length>1)throw new TypeError("from, since,\
 last and offset each say where to begin, and cannot be combined");this.#t=t===null?null:kt(t),this.query={...r,...r.writer&&{writer:nn(r.writer).text}}}check(t){
let r=mn(t),n=this.#t&&zt(Pn,r.proof,"encoding"),{cluster:o,topic:s,writer:i,changes:f,height:c,count:u,offset:l,entries:d}=r,a=l+d.length;this.#r(r);for(let x of d)
Za(r,x);let h=this.#t&&n&&this.#o(this.#t,r,n);return h&&(this.count=u),d.length>0&&([this.count,this.#n,this.#e]=[Math.max(this.count,a),d.at(-1),h?.root]),(d.
length>0||this.query.last)&&(this.query={topic:s,...i&&{writer:i},...f&&{changes:f},offset:a}),{cluster:o,topic:s,height:c,count:u,offset:l,end:a>=u,signed:h?.signed??
null,entries:d.map(({number:x,block:b,index:p,time:m,writer:w,digest:y,change:E,policy:S,pruned:U,value:L})=>({number:x,block:b,index:p,time:new Date(m),writer:w,
digest:pt(y),change:E,policy:S,pruned:U,value:U?null:L}))}}#r({topic:t,writer:r,changes:n,count:o,offset:s,entries:i}){let f=this.query,c=!r&&!n;A(t===f.topic&&
n===!!f.changes&&r===(f.writer||null),"order","the page is of another topic or list"),A(o>=this.count,"order",`the list has shrunk from ${this.count} entries to\
 ${o}`);let u=s;f.last?u=o-Math.min(o,f.last):f.from&&c?u=Math.min(f.from-1,o):!f.from&&!f.since&&(u=Math.min(f.offset??0,o)),A(s===u&&i.length<=o-s&&(i.length>
0||s===o),"order",`the page has ${i.length} of ${o} entries after the first ${s}, and should begin after ${u}`),i.forEach((l,d)=>{let a=i[d-1]??this.#n;A((!c||l.
number===s+d+1)&&!Mi(f,l)&&(!r||l.writer===r)&&(n?l.policy:!l.change),"order",`entry ${l.number} does not belong at place ${s+d+1} of the list`),A(!a||a.block<l.
block||a.block===l.block&&a.index<l.index,"order",`entry ${l.number} is not after entry ${a?.number} in the log`)})}#o(t,r,{head:n,nodes:o,hashes:s,before:i}){let{
count:f,offset:c}=r,{header:u}=n,l=ot(u.encoded),d=this.query;A(u.height===BigInt(r.height)&&pt(u.cluster)===r.cluster,"block","the head is of another block or \
cluster than the page");let a=Ar(n.root,Sr(r),o);A(a.count===BigInt(f),"range",`the list has ${a.count} entries, not ${f}`),A(c>0==i.length>0,"range","the recor\
d before the entries is missing, or there can be none");let h=r.entries.map(p=>vr(r.topic,p)),x=Or({count:f,root:a.root},Math.max(c-1,0),c>0?[i,...h]:h,s);A(!this.#e||
et(this.#e,x(0,c)),"range","the page continues other entries than those before it: has there been a forced restart?"),A(c===0||!(d.from||d.since)||Mi(d,_r(i)),"\
range","the page leaves out the entry before it");let{key:b}=gr(t,n.links,{named:r.named,message:$("abad/topics/v1",l,n.root),certificate:n.certificate},"head");
return{root:x(0,c+h.length),signed:{era:Number(u.era),time:new Date(Number(u.time)),hash:pt(l),key:b.hex}}}};var Fa=0xe677d21fdbff,Va={from:Be(1),to:Be(1),since:En,until:En},Hi=e=>e?Math.max(1,Number(e)):0,rn=class e{constructor({from:t,to:r,since:n,until:o}){this.from=
t,this.to=r,this.since=n,this.until=o}static of(t={}){let{from:r=0,to:n=0,since:o,until:s}=Yn(t,Va),i=new e({from:r,to:n,since:Hi(o),until:Hi(s)});if(i.#t)throw new TypeError(
i.#t);return i}static statedBy(t){let r=new Lt(new Lt(t).any("range")??{}),n=new e({from:r.integer("from"),to:r.integer("to"),since:r.integer("since"),until:r.integer(
"until")});return A(!n.#t,"encoding",n.#t),n}get#t(){let{from:t,to:r,since:n,until:o}=this;return Math.max(n,o)>Fa?"a bound of the range is too large":t&&n||r&&
o?"a range begins with either from or since, and ends with either to or until":r&&r<t||o&&o<=n?"the range ends before it begins":""}get none(){return!(this.from||
this.to||this.since||this.until)}get range(){let{from:t,to:r,since:n,until:o}=this;return{...t&&{from:t},...r&&{to:r},...n&&{since:new Date(n)},...o&&{until:new Date(
o)}}}below({number:t,time:r}){return t<this.from||Number(r)<this.since}beyond({number:t,time:r,change:n}){return this.until>0&&Number(r)>=this.until||this.to>0&&
t+(n?1:0)>this.to}closedBy(t,r){return this.beyond(t)||!r&&this.to>0&&t.number===this.to}needEnded({count:t,signed:r}){A(t>=this.to,"complete",`the range has no\
t ended: the topic has only ${t} entries`),A(!(Number(r?.time)<this.until),"complete","the range has not ended: the last block is older than until, so entries b\
efore that time may follow")}};function Ci(e){let t=e.length<24?[128+e.length]:[152,e.length];return e.length===0?$():$(Uint8Array.of(2,...t),...e.flatMap(r=>[Uint8Array.of(88,32),r]))}function Ka(e,t){
let r=mn(e),{proof:n,count:o,offset:s}=r,{head:i,nodes:f,hashes:c,before:u}=zt(Pn,n,"encoding"),l=Math.max(s-1,0),d=[...s>0?[u]:[],...r.entries.map(m=>vr(r.topic,
m))],a=Or({count:o,root:Ar(i.root,Sr(r),f).root},l,d,c),h=Br(0,o,l,s+t).map(([m,w])=>a(m,w)),x=n.length-(s>0?(u.length<256?3:4)+u.length:0),b=x-Ci(c).length,p=n[0]-
Math.sign(c.length)+Math.sign(h.length);return Ne($(Uint8Array.of(p),n.subarray(1,b),Ci(h),n.subarray(x)))}async function za(e,t){let r=rn.of(e),{from:n,since:o}=r.
range,s=[],i=0;for(let f of[!1,!0])for await(let{page:c,document:u}of t({changes:f,...n&&{from:n},...o&&{since:o}},i)){f||r.needEnded(c);let l={...u},d=c.entries.
findIndex(a=>r.closedBy(a,f))+1;if(delete l.range,s.push(l),i=c.height,d!==0){if([l.entries,l.proof]=[l.entries.slice(0,d),Ka(u,d)],r.beyond(c.entries[d-1])){let a=Object.
entries(l.entries[d-1]).filter(([h])=>!["header","value","signature"].includes(h));l.entries[d-1]={...Object.fromEntries(a),pruned:!0}}break}}return r.none||(s[0]=
{range:Object.fromEntries(Object.entries(r).filter(([,f])=>f>0)),...s[0]}),s}var kr=class{pages=[];items=[];before=null;constructor(t,r){this.checker=new Cn(t,r)}get last(){return this.pages[this.pages.length-1]}add(t,r){let n=this.checker.
check(t);this.items.length===0&&n.offset>0&&(this.before=zt(Pn,r,"encoding").before),this.pages.push(n),this.items.push(...n.entries)}spans(t){let r=this.items.
at(-1),n=r&&t.closedBy(r,!!this.checker.query.changes);return(!this.before||t.below(_r(this.before)))&&(this.last.end||n)}};function Pi(e,t,r){let n=t.last;A(t.
spans(e),"complete","entries are left out at the beginning or the end"),e.needEnded(n),r&&(A(r.spans(e),"complete","changes of the policy are left out"),A(r.last.
height>=n.height&&(n.height===0||r.last.signed?.era===n.signed?.era),"complete","the changes of the policy are of an earlier block or another era than the entri\
es"))}function $a(e,t,r){vt(arguments,3),kt(e);let n=rn.of(r),o=n,s=n,i,f;for(let w of hi(t)){let y=mn(w),E=rn.statedBy(w);i?!f&&y.changes&&(!s.none||i.last.end)&&
(f=new kr(e,{topic:i.last.topic,changes:!0,offset:s.none?0:y.offset})):([o,s]=[E,n.none?E:n],i=new kr(e,{topic:y.topic,offset:y.offset})),(f??i).add(w,y.proof)}
A(i,"complete","it has no pages");let c=s.none&&!f&&i.pages.length===1&&i.items.length===1;A(c||f||o.none&&!n.none,"complete","it is not of a single entry, and \
lacks the changes of the policy"),o.none||Pi(o,i,f),c||Pi(s,i,f);let{cluster:u,topic:l,height:d,signed:a,count:h}=i.last,x=w=>!s.below(w)&&!s.beyond(w),b=i.items.
filter(x),p=f?.items.filter(w=>x(w)&&w.block<=d)??[],m=f?.items.findLast(w=>s.below(w))?.policy??(f?.before?Ui(f.before):null);return{cluster:u,topic:l,height:d,
era:a?.era??0,signed:a,count:h,complete:s.none&&!c,range:s.none?null:s.range,entries:b,missing:b.filter(w=>w.pruned).length,changes:p,policy:p.at(-1)?.policy??m,
initialPolicy:m}}function ye(e,t,r,n,o){return e=e+t+o|0,n=Ut(n^e,16),r=r+n|0,t=Ut(t^r,12),{a:e,b:t,c:r,d:n}}function ge(e,t,r,n,o){return e=e+t+o|0,n=Ut(n^e,8),r=r+n|0,t=Ut(t^r,
7),{a:e,b:t,c:r,d:n}}function ji(e,t,r,n,o,s,i,f,c,u,l,d,a,h,x,b,p,m,w,y){let E=0;for(let S=0;S<n;S++)({a:o,b:c,c:a,d:p}=ye(o,c,a,p,r[t+e[E++]])),{a:o,b:c,c:a,d:p}=ge(o,c,a,p,r[t+e[E++]]),
{a:s,b:u,c:h,d:m}=ye(s,u,h,m,r[t+e[E++]]),{a:s,b:u,c:h,d:m}=ge(s,u,h,m,r[t+e[E++]]),{a:i,b:l,c:x,d:w}=ye(i,l,x,w,r[t+e[E++]]),{a:i,b:l,c:x,d:w}=ge(i,l,x,w,r[t+e[E++]]),
{a:f,b:d,c:b,d:y}=ye(f,d,b,y,r[t+e[E++]]),{a:f,b:d,c:b,d:y}=ge(f,d,b,y,r[t+e[E++]]),{a:o,b:u,c:x,d:y}=ye(o,u,x,y,r[t+e[E++]]),{a:o,b:u,c:x,d:y}=ge(o,u,x,y,r[t+e[E++]]),
{a:s,b:l,c:b,d:p}=ye(s,l,b,p,r[t+e[E++]]),{a:s,b:l,c:b,d:p}=ge(s,l,b,p,r[t+e[E++]]),{a:i,b:d,c:a,d:m}=ye(i,d,a,m,r[t+e[E++]]),{a:i,b:d,c:a,d:m}=ge(i,d,a,m,r[t+e[E++]]),
{a:f,b:c,c:h,d:w}=ye(f,c,h,w,r[t+e[E++]]),{a:f,b:c,c:h,d:w}=ge(f,c,h,w,r[t+e[E++]]);return{v0:o,v1:s,v2:i,v3:f,v4:c,v5:u,v6:l,v7:d,v8:a,v9:h,v10:x,v11:b,v12:p,v13:m,
v14:w,v15:y}}var Gi=1024,Zi=64,Tr=32,Vi=8,Ya=1,Xa=2,Wa=4,Qa=8,Ki=7,jn=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
Ja=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],Nr=new Uint8Array(16*Ki);Nr.forEach((e,t)=>Nr[t]=t<16?t:Nr[(t&-16)-16+Ja[t&15]]);function Fi(e,t,r,n){let o=jn.slice(),
s=new Uint32Array(16);for(let i=0;i<e.length;i+=Zi){let f=Math.min(Zi,e.length-i),c=(i===0?r:0)|(i+f===e.length?n:0);s.fill(0);for(let l=0;l<f;l++)s[l>>2]|=e[i+
l]<<8*(l&3);let u=ji(Nr,0,s,Ki,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],jn[0],jn[1],jn[2],jn[3],t,0,f,c);o.set([u.v0^u.v8,u.v1^u.v9,u.v2^u.v10,u.v3^u.v11,u.v4^u.
v12,u.v5^u.v13,u.v6^u.v14,u.v7^u.v15])}return new Uint8Array(Tr).map((i,f)=>o[f>>2]>>>8*(f&3))}var yn=e=>e.length<Vi?0:Number(Yt(e).getBigUint64(0,!0));function Lr(e,t,r,n){
let o=new Uint8Array(n-r),s=Vi;function i(f,c,u,l){if(c<=r||f>=n)return!0;let d=c-f<=Gi,a=e.subarray(s,s+=d?c-f:2*Tr);if(s>e.length)return!1;if(d)return o.set(a.
subarray(Math.max(r-f,0),n-f),Math.max(f-r,0)),et(Fi(a,f/Gi,Ya,Xa|l),u);let h=f+2**(31-Math.clz32(c-f-1));return et(Fi(a,0,Wa,l),u)&&i(f,h,a.subarray(0,Tr),0)&&
i(h,c,a.subarray(Tr),0)}return i(0,yn(e),t,Qa)&&s===e.length?o:null}var we=16,Po=16,Ur=4,Co=4,zi=we+1+Ur,t0=8<<20;function jo({digest:e,countSlice:t},r){let n=yn(t);A(n>=Po+zi+Co&&n<=t0,r,"no batch has this size");let o=Lr(t,e,n-
Co,n);A(o,r,"the count slice does not match the batch's digest");let s=Yt(o).getUint32(0);return A(Po+zi*s+Co<=n,r,"the batch is too small for its count"),s}function $i(e){
let{digest:t,record:r,endsSlice:n,recordSlice:o}=e,s=jo(e,"record"),i=yn(e.countSlice);A(r<s,"record","the batch has no such record"),A(yn(n)===i&&yn(o)===i,"re\
cord","the slices name different sizes");let f=i-Ur*(s-r),c=Lr(n,t,f-(r===0?1:2)*Ur,f);A(c,"record","the ends slice does not match the batch's digest");let u=r===
0?Po:Yt(c).getUint32(0),l=Yt(c).getUint32(c.length-Ur);A(u===e.begin,"record","the record begins elsewhere"),A(u+we<l&&l<=i,"record","the record's bounds are im\
possible");let d=Lr(o,t,u,l);return A(d,"record","the record slice does not match the batch's digest"),d}var e0=4096,Go=4,Zo=ee(qe,e0),Xi=Ft({headers:Zo,certificate:At,links:en},{headers:[],links:[]});function Yi(e,t,r,{headers:n,certificate:o,links:s}){let i=r;for(let f of n)
A(et(f.previous,ot(i.encoded)),"headers","a header does not follow the one before it"),i=f;return{...gr(e,s,{named:t,message:sr(i),certificate:o},"block"),signed:Number(
i.height)}}function Wi(e,t,r,n,o){try{return Yi(e,t,r,n)}catch(s){if(!o||!(s instanceof Ht))throw s;try{return Yi(e,"",r,o)}catch(i){throw i instanceof Ht?s:i}}}var n0=Ft({digest:qt,countSlice:At,skip:At},{skip:_t}),r0=Ft({batches:ee(n0,or),clock:Ue,horizon:Ue},{clock:0n,horizon:0n}),Fo=(e,t)=>((e[t>>>3]??0)>>(t&7)&1)===
1;function Ji(e,t){let r=0;for(let n=0;n<t;n++)Fo(e,n)&&r++;return r}function o0(e){let t=jo(e,"index"),{skip:r}=e;A(r.length===0||r.length===Math.ceil(t/8),"in\
dex","a batch's skip has the wrong size");let n=t-Ji(r,8*r.length);return A(n>=0,"index","a batch skips more records than it has"),n}var Qi=e=>e.reduce((t,r)=>t+
r,0);function tf(e,t){let{batches:r,clock:n,horizon:o}=zt(r0,t,"index"),s=r.map(ir);n&&s.push(ot("clock",Te(n))),o&&s.push(ot("horizon",Te(o))),A(s.length===e.leaves&&
et(nr(s),e.header.root),"index","the batches are not those of the block");let i=r.map(o0),f=r[e.place];return A(BigInt(Qi(i))===e.header.values,"index","the bat\
ches do not add up to the block's values"),A(f&&et(f.digest,e.digest)&&et(f.skip,e.skip),"index","the value's batch is not at its place"),Qi(i.slice(0,e.place))+
e.record-Ji(e.skip,e.record)}function Vo(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}var Ko=e=>e?
`"${e}" `:"";function ef(e,t=""){if(typeof e!="number")throw new TypeError(Ko(t)+"expected number, got "+typeof e);if(!Number.isSafeInteger(e)||e<0)throw new RangeError(Ko(t)+
"expected integer >= 0, got "+e);return e}function oe(e,t,r=""){if(Vo(e)&&(t===void 0||e.length===t))return e;t!==void 0&&ef(t,"length");let n=Vo(e),o=t!==void 0?
` of length ${t}`:"",s=n?`length=${e.length}`:`type=${typeof e}`,i=Ko(r)+"expected Uint8Array"+o+", got "+s;throw n?new RangeError(i):new TypeError(i)}function nf(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}var rf=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function st(e){return e<<24&4278190080|e<<8&16711680|e>>>8&65280|e>>>24&255}function of(e,t){if(e=oe(e),t=oe(t),e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}function zo(e,t,r=0){for(let n=r;n<e.length;n++)if(Vo(e[n]))throw new TypeError(t?"AAD expected as a single argument":"AAD not supported")}function s0(e){if(!e)
return!0;let t=new Error("cannot encrypt() twice with same key + nonce");throw Object.defineProperty(t,"code",{value:"ERR_CIPHER_ENCRYPT_TWICE"}),t}var sf=(e,t)=>{
function r(n,...o){if(oe(n,void 0,"key"),e.nonceLength!==void 0){let d=o[0];oe(d,e.varSizeNonce?void 0:e.nonceLength,"nonce"),o[0]=ff(d)}let s=e.tagLength,i=e.nonceLength!==
void 0?1:0;e.withAAD||zo(o,!1,i),e.withAAD&&o[i]!==void 0&&oe(o[i],void 0,"AAD");let f=t(n,...o),c=(d,a)=>{if(a!==void 0){if(d!==2)throw new TypeError("cipher o\
utput not supported");oe(a,void 0,"output")}},u=!1;return{encrypt(d,a){return u=s0(u),oe(d,void 0,"data"),c(f.encrypt.length,a),f.encrypt(d,a)},decrypt(d,a){if(oe(
d,void 0,"data"),s&&d.length<s)throw new Error('"ciphertext" expected length >= tagLength='+s);return c(f.decrypt.length,a),f.decrypt(d,a)}}}return Object.assign(
r,e),r};function ff(e){oe(e);let t=new Uint8Array(e.length);return t.set(e),t}var Zn=16,i0=512,f0=(()=>{let e=new Int32Array(256);for(let t=0;t<256;t++){let r=0;for(let n=0;n<8;n++)t&1<<n&&(r^=3774873600>>>7-n);e[t]=r}return e})(),X=new Int32Array(
1024),W=new Int32Array(1024),Q=new Int32Array(1024),J=new Int32Array(1024),K=new Int32Array(4),$t=new Uint8Array(Zn),Ge=(e,t)=>e[t]<<24|e[t+1]<<16|e[t+2]<<8|e[t+
3],Ze=(e,t)=>e[t+3]<<24|e[t+2]<<16|e[t+1]<<8|e[t],Rr=(e,t,r)=>{e[t]=r>>>24,e[t+1]=r>>>16,e[t+2]=r>>>8,e[t+3]=r};function c0(e,t,r,n,o,s,i,f,c,u){let l=1<<s;for(let d=0;d<
o;d++){let a=d*l;e[a]=0,t[a]=0,r[a]=0,n[a]=0;for(let h=l>>>1;h>=1;h>>>=1){let x=a+h;e[x]=i,t[x]=f,r[x]=c,n[x]=u;let b=-(u&1);u=u>>>1|c<<31,c=c>>>1|f<<31,f=f>>>1|
i<<31,i=i>>>1^3774873600&b}for(let h=2;h<l;h<<=1){let x=a+h,b=e[x],p=t[x],m=r[x],w=n[x];for(let y=1;y<h;y++){let E=a+y,S=x+y;e[S]=b^e[E],t[S]=p^t[E],r[S]=m^r[E],
n[S]=w^n[E]}}}}function Gn(e,t,r,n,o,s,i,f,c){let u=0,l=0,d=0,a=0;for(let h=3;h>=0;h--){let x=h===3?c:h===2?f:h===1?i:s;if(o){if(h<3){let y=a;a=d,d=l,l=u^y<<31^
y<<30^y<<25,u=y^y>>>1^y>>>2^y>>>7}let b=x>>>24,p=(x>>>16&255)+256,m=(x>>>8&255)+512,w=(x&255)+768;u^=e[b]^e[p]^e[m]^e[w],l^=t[b]^t[p]^t[m]^t[w],d^=r[b]^r[p]^r[m]^
r[w],a^=n[b]^n[p]^n[m]^n[w]}else for(let b=0;b<4;b++){let p=f0[a&255];a=a>>>8|d<<24,d=d>>>8|l<<24,l=l>>>8|u<<24,u=u>>>8^p;let m=x>>>4&15,w=(x&15)+16;u^=e[m]^e[w],
l^=t[m]^t[w],d^=r[m]^r[w],a^=n[m]^n[w],x>>>=8}}K[0]=u,K[1]=l,K[2]=d,K[3]=a}function cf(e,t,r){let n=K[0],o=K[1],s=K[2],i=K[3];if(r)for(let f=0;f<t;f+=16){let c=i>>>
24^e[f+3],u=((i>>>16^e[f+2])&255)+256,l=((i>>>8^e[f+1])&255)+512,d=((i^e[f])&255)+768,a=X[c]^X[u]^X[l]^X[d],h=W[c]^W[u]^W[l]^W[d],x=Q[c]^Q[u]^Q[l]^Q[d],b=J[c]^J[u]^
J[l]^J[d],p=b;b=x,x=h,h=a^p<<31^p<<30^p<<25,a=p^p>>>1^p>>>2^p>>>7,c=s>>>24^e[f+7],u=((s>>>16^e[f+6])&255)+256,l=((s>>>8^e[f+5])&255)+512,d=((s^e[f+4])&255)+768,
a^=X[c]^X[u]^X[l]^X[d],h^=W[c]^W[u]^W[l]^W[d],x^=Q[c]^Q[u]^Q[l]^Q[d],b^=J[c]^J[u]^J[l]^J[d],p=b,b=x,x=h,h=a^p<<31^p<<30^p<<25,a=p^p>>>1^p>>>2^p>>>7,c=o>>>24^e[f+
11],u=((o>>>16^e[f+10])&255)+256,l=((o>>>8^e[f+9])&255)+512,d=((o^e[f+8])&255)+768,a^=X[c]^X[u]^X[l]^X[d],h^=W[c]^W[u]^W[l]^W[d],x^=Q[c]^Q[u]^Q[l]^Q[d],b^=J[c]^
J[u]^J[l]^J[d],p=b,b=x,x=h,h=a^p<<31^p<<30^p<<25,a=p^p>>>1^p>>>2^p>>>7,c=n>>>24^e[f+15],u=((n>>>16^e[f+14])&255)+256,l=((n>>>8^e[f+13])&255)+512,d=((n^e[f+12])&
255)+768,n=a^X[c]^X[u]^X[l]^X[d],o=h^W[c]^W[u]^W[l]^W[d],s=x^Q[c]^Q[u]^Q[l]^Q[d],i=b^J[c]^J[u]^J[l]^J[d]}else for(let f=0;f<t;f+=16){let c=i>>>24^e[f+12],u=((i>>>
16^e[f+13])&255)+256,l=((i>>>8^e[f+14])&255)+512,d=((i^e[f+15])&255)+768,a=X[c]^X[u]^X[l]^X[d],h=W[c]^W[u]^W[l]^W[d],x=Q[c]^Q[u]^Q[l]^Q[d],b=J[c]^J[u]^J[l]^J[d],
p=b;b=x,x=h,h=a^p<<31^p<<30^p<<25,a=p^p>>>1^p>>>2^p>>>7,c=s>>>24^e[f+8],u=((s>>>16^e[f+9])&255)+256,l=((s>>>8^e[f+10])&255)+512,d=((s^e[f+11])&255)+768,a^=X[c]^
X[u]^X[l]^X[d],h^=W[c]^W[u]^W[l]^W[d],x^=Q[c]^Q[u]^Q[l]^Q[d],b^=J[c]^J[u]^J[l]^J[d],p=b,b=x,x=h,h=a^p<<31^p<<30^p<<25,a=p^p>>>1^p>>>2^p>>>7,c=o>>>24^e[f+4],u=((o>>>
16^e[f+5])&255)+256,l=((o>>>8^e[f+6])&255)+512,d=((o^e[f+7])&255)+768,a^=X[c]^X[u]^X[l]^X[d],h^=W[c]^W[u]^W[l]^W[d],x^=Q[c]^Q[u]^Q[l]^Q[d],b^=J[c]^J[u]^J[l]^J[d],
p=b,b=x,x=h,h=a^p<<31^p<<30^p<<25,a=p^p>>>1^p>>>2^p>>>7,c=n>>>24^e[f],u=((n>>>16^e[f+1])&255)+256,l=((n>>>8^e[f+2])&255)+512,d=((n^e[f+3])&255)+768,n=a^X[c]^X[u]^
X[l]^X[d],o=h^W[c]^W[u]^W[l]^W[d],s=x^Q[c]^Q[u]^Q[l]^Q[d],i=b^J[c]^J[u]^J[l]^J[d]}K[0]=n,K[1]=o,K[2]=s,K[3]=i}function af(e,t,r,n,o){K[0]=0,K[1]=0,K[2]=0,K[3]=0;
let s=o>i0;return c0(X,W,Q,J,s?4:2,s?8:4,e,t,r,n),s?1024:32}function uf(){K[0]=0,K[1]=0,K[2]=0,K[3]=0}function gn(e,t,r){let n=t.length,o=n-n%Zn;if(o>0)if(e===1024)
cf(t,o,r);else for(let s=0;s<o;s+=Zn)r?Gn(X,W,Q,J,!1,K[0]^Ze(t,s+12),K[1]^Ze(t,s+8),K[2]^Ze(t,s+4),K[3]^Ze(t,s)):Gn(X,W,Q,J,!1,K[0]^Ge(t,s),K[1]^Ge(t,s+4),K[2]^
Ge(t,s+8),K[3]^Ge(t,s+12));if(o<n){$t.fill(0),$t.set(t.subarray(o));try{e===1024?cf($t,Zn,r):r?Gn(X,W,Q,J,!1,K[0]^Ze($t,12),K[1]^Ze($t,8),K[2]^Ze($t,4),K[3]^Ze(
$t,0)):Gn(X,W,Q,J,!1,K[0]^Ge($t,0),K[1]^Ge($t,4),K[2]^Ge($t,8),K[3]^Ge($t,12))}finally{$t.fill(0)}}}function qr(e,t,r,n,o){Gn(X,W,Q,J,e===1024,K[0]^t,K[1]^r,K[2]^
n,K[3]^o)}function lf(){return K}function $o(e,t,r,n,o,s,i){Rr(e,t,K[0]^r),Rr(e,t+4,K[1]^n),Rr(e,t+8,K[2]^o),Rr(e,t+12,K[3]^s),i&&e.subarray(t,t+Zn).reverse()}function Yo(e){
K.fill(0),$t.fill(0),X.fill(0,0,e),W.fill(0,0,e),Q.fill(0,0,e),J.fill(0,0,e)}var Wo=16;var a0=283;function u0(e){if(![16,24,32].includes(e.length))throw new Error('"aes key" expected Uint8Array of length 16/24/32, got length='+e.length)}function Qo(e){
return e<<1^a0&-(e>>7)}function df(e,t){let r=0;for(;t>0;t>>=1)r^=e&-(t&1),e=Qo(e);return r}var tt=(()=>{let e=new Uint8Array(256);for(let r=0,n=1;r<256;r++,n^=Qo(n))e[r]=n;let t=new Uint8Array(256);t[0]=99;for(let r=0;r<255;r++){let n=e[255-r];n|=n<<8,
t[e[r]]=(n^n>>4^n>>5^n>>6^n>>7^99)&255}return nf(e),t})();var l0=e=>e<<24|e>>>8,d0=e=>e<<8|e>>>24,Mr=e=>{let t=new Int32Array(256);for(let r=0;r<256;r++){let n=tt[r],o=df(n,3)<<24|n<<16|n<<8|df(n,2);for(let s=0;s<e;s++)
o=d0(o);t[r]=o}return t},q=Mr(0),M=Mr(1),H=Mr(2),D=Mr(3);var h0=(()=>{let e=new Uint8Array(16);for(let t=0,r=1;t<16;t++,r=Qo(r))e[t]=r;return e})(),I=new Int32Array(60),z=new Int32Array(4),Fn=new Int32Array(1024),wn=new Uint8Array(
Wo),Xo=new Uint8Array(Wo),Kn=(e,t)=>e[t]|e[t+1]<<8|e[t+2]<<16|e[t+3]<<24,Vn=(e,t,r)=>{e[t]=r,e[t+1]=r>>>8,e[t+2]=r>>>16,e[t+3]=r>>>24},hf=e=>tt[e&255]|tt[e>>>8&
255]<<8|tt[e>>>16&255]<<16|tt[e>>>24]<<24;function xf(e,t){oe(e,void 0,"aes key"),u0(e);let r=e.length,n=r>>>2,o=r+28;for(let s=0,i=0;s<n;s++,i+=4)t[s]=Kn(e,i);
for(let s=n;s<o;s++){let i=t[s-1];s%n===0?i=hf(l0(i))^h0[s/n-1]:n>6&&(s&7)===4&&(i=hf(i)),t[s]=t[s-n]^i}return o}function Dr(e,t,r,n,o){let s=o-4;e^=I[0],t^=I[1],r^=I[2],n^=I[3];let i=0,f=0,c=0,u=0;for(let l=4;l<s-4;l+=8)i=q[e&255]^M[t>>>8&255]^H[r>>>16&255]^D[n>>>24]^I[l],
f=q[t&255]^M[r>>>8&255]^H[n>>>16&255]^D[e>>>24]^I[l+1],c=q[r&255]^M[n>>>8&255]^H[e>>>16&255]^D[t>>>24]^I[l+2],u=q[n&255]^M[e>>>8&255]^H[t>>>16&255]^D[r>>>24]^I[l+
3],e=q[i&255]^M[f>>>8&255]^H[c>>>16&255]^D[u>>>24]^I[l+4],t=q[f&255]^M[c>>>8&255]^H[u>>>16&255]^D[i>>>24]^I[l+5],r=q[c&255]^M[u>>>8&255]^H[i>>>16&255]^D[f>>>24]^
I[l+6],n=q[u&255]^M[i>>>8&255]^H[f>>>16&255]^D[c>>>24]^I[l+7];i=q[e&255]^M[t>>>8&255]^H[r>>>16&255]^D[n>>>24]^I[s-4],f=q[t&255]^M[r>>>8&255]^H[n>>>16&255]^D[e>>>
24]^I[s-3],c=q[r&255]^M[n>>>8&255]^H[e>>>16&255]^D[t>>>24]^I[s-2],u=q[n&255]^M[e>>>8&255]^H[t>>>16&255]^D[r>>>24]^I[s-1],z[0]=(tt[i&255]|tt[f>>>8&255]<<8|tt[c>>>
16&255]<<16|tt[u>>>24]<<24)^I[s],z[1]=(tt[f&255]|tt[c>>>8&255]<<8|tt[u>>>16&255]<<16|tt[i>>>24]<<24)^I[s+1],z[2]=(tt[c&255]|tt[u>>>8&255]<<8|tt[i>>>16&255]<<16|
tt[f>>>24]<<24)^I[s+2],z[3]=(tt[u&255]|tt[i>>>8&255]<<8|tt[f>>>16&255]<<16|tt[c>>>24]<<24)^I[s+3]}function x0(e,t,r,n,o,s,i,f,c,u,l,d,a){let h=I[a],x=I[a+1],b=I[a+2],p=I[a+3],m=I[a+4],w=I[a+5],y=I[a+6],E=I[a+7],S=I[a+8],U=I[a+9],L=I[a+10],j=I[a+11],k=I[a+12],
v=I[a+13],N=I[a+14],O=I[a+15],g=I[a+16],B=I[a+17],_=I[a+18],R=I[a+19],F=I[a+20],T=I[a+21],C=I[a+22],P=I[a+23],Z=I[a+24],V=I[a+25],gt=I[a+26],mt=I[a+27],rt=I[a+28],
bt=I[a+29],Ot=I[a+30],Kt=I[a+31],wt=I[12],Mt=I[13],kf=I[14],Tf=I[15],Nf=I[16],Lf=I[17],Uf=I[18],Rf=I[19],qf=I[20],Df=I[21],Mf=I[22],Hf=I[23],Cf=I[24],Pf=I[25],jf=I[26],
Gf=I[27];for(;l<d;l+=4,s++){let $n=e^(f?q[s^i]:D[s^i]),lt=t^q[$n&255],dt=r^D[$n>>>24],ht=n^H[$n>>>16&255],xt=o^M[$n>>>8&255],ft=0,ct=0,at=0,ut=0;a>12&&(ft=q[lt&
255]^M[dt>>>8&255]^H[ht>>>16&255]^D[xt>>>24]^wt,ct=q[dt&255]^M[ht>>>8&255]^H[xt>>>16&255]^D[lt>>>24]^Mt,at=q[ht&255]^M[xt>>>8&255]^H[lt>>>16&255]^D[dt>>>24]^kf,
ut=q[xt&255]^M[lt>>>8&255]^H[dt>>>16&255]^D[ht>>>24]^Tf,lt=q[ft&255]^M[ct>>>8&255]^H[at>>>16&255]^D[ut>>>24]^Nf,dt=q[ct&255]^M[at>>>8&255]^H[ut>>>16&255]^D[ft>>>
24]^Lf,ht=q[at&255]^M[ut>>>8&255]^H[ft>>>16&255]^D[ct>>>24]^Uf,xt=q[ut&255]^M[ft>>>8&255]^H[ct>>>16&255]^D[at>>>24]^Rf,a>20&&(ft=q[lt&255]^M[dt>>>8&255]^H[ht>>>
16&255]^D[xt>>>24]^qf,ct=q[dt&255]^M[ht>>>8&255]^H[xt>>>16&255]^D[lt>>>24]^Df,at=q[ht&255]^M[xt>>>8&255]^H[lt>>>16&255]^D[dt>>>24]^Mf,ut=q[xt&255]^M[lt>>>8&255]^
H[dt>>>16&255]^D[ht>>>24]^Hf,lt=q[ft&255]^M[ct>>>8&255]^H[at>>>16&255]^D[ut>>>24]^Cf,dt=q[ct&255]^M[at>>>8&255]^H[ut>>>16&255]^D[ft>>>24]^Pf,ht=q[at&255]^M[ut>>>
8&255]^H[ft>>>16&255]^D[ct>>>24]^jf,xt=q[ut&255]^M[ft>>>8&255]^H[ct>>>16&255]^D[at>>>24]^Gf)),ft=q[lt&255]^M[dt>>>8&255]^H[ht>>>16&255]^D[xt>>>24]^h,ct=q[dt&255]^
M[ht>>>8&255]^H[xt>>>16&255]^D[lt>>>24]^x,at=q[ht&255]^M[xt>>>8&255]^H[lt>>>16&255]^D[dt>>>24]^b,ut=q[xt&255]^M[lt>>>8&255]^H[dt>>>16&255]^D[ht>>>24]^p,lt=q[ft&
255]^M[ct>>>8&255]^H[at>>>16&255]^D[ut>>>24]^m,dt=q[ct&255]^M[at>>>8&255]^H[ut>>>16&255]^D[ft>>>24]^w,ht=q[at&255]^M[ut>>>8&255]^H[ft>>>16&255]^D[ct>>>24]^y,xt=
q[ut&255]^M[ft>>>8&255]^H[ct>>>16&255]^D[at>>>24]^E,ft=q[lt&255]^M[dt>>>8&255]^H[ht>>>16&255]^D[xt>>>24]^S,ct=q[dt&255]^M[ht>>>8&255]^H[xt>>>16&255]^D[lt>>>24]^
U,at=q[ht&255]^M[xt>>>8&255]^H[lt>>>16&255]^D[dt>>>24]^L,ut=q[xt&255]^M[lt>>>8&255]^H[dt>>>16&255]^D[ht>>>24]^j,lt=q[ft&255]^M[ct>>>8&255]^H[at>>>16&255]^D[ut>>>
24]^k,dt=q[ct&255]^M[at>>>8&255]^H[ut>>>16&255]^D[ft>>>24]^v,ht=q[at&255]^M[ut>>>8&255]^H[ft>>>16&255]^D[ct>>>24]^N,xt=q[ut&255]^M[ft>>>8&255]^H[ct>>>16&255]^D[at>>>
24]^O,ft=q[lt&255]^M[dt>>>8&255]^H[ht>>>16&255]^D[xt>>>24]^g,ct=q[dt&255]^M[ht>>>8&255]^H[xt>>>16&255]^D[lt>>>24]^B,at=q[ht&255]^M[xt>>>8&255]^H[lt>>>16&255]^D[dt>>>
24]^_,ut=q[xt&255]^M[lt>>>8&255]^H[dt>>>16&255]^D[ht>>>24]^R,lt=q[ft&255]^M[ct>>>8&255]^H[at>>>16&255]^D[ut>>>24]^F,dt=q[ct&255]^M[at>>>8&255]^H[ut>>>16&255]^D[ft>>>
24]^T,ht=q[at&255]^M[ut>>>8&255]^H[ft>>>16&255]^D[ct>>>24]^C,xt=q[ut&255]^M[ft>>>8&255]^H[ct>>>16&255]^D[at>>>24]^P,ft=q[lt&255]^M[dt>>>8&255]^H[ht>>>16&255]^D[xt>>>
24]^Z,ct=q[dt&255]^M[ht>>>8&255]^H[xt>>>16&255]^D[lt>>>24]^V,at=q[ht&255]^M[xt>>>8&255]^H[lt>>>16&255]^D[dt>>>24]^gt,ut=q[xt&255]^M[lt>>>8&255]^H[dt>>>16&255]^D[ht>>>
24]^mt,u[l]=c[l]^(tt[ft&255]|tt[ct>>>8&255]<<8|tt[at>>>16&255]<<16|tt[ut>>>24]<<24)^rt,u[l+1]=c[l+1]^(tt[ct&255]|tt[at>>>8&255]<<8|tt[ut>>>16&255]<<16|tt[ft>>>24]<<
24)^bt,u[l+2]=c[l+2]^(tt[at&255]|tt[ut>>>8&255]<<8|tt[ft>>>16&255]<<16|tt[ct>>>24]<<24)^Ot,u[l+3]=c[l+3]^(tt[ut&255]|tt[ft>>>8&255]<<8|tt[ct>>>16&255]<<16|tt[at>>>
24]<<24)^Kt}}function pf(e,t,r,n,o,s,i,f,c,u){let l=(t?n:st(i))>>>0;if(u<=8){for(let B=0;B<u;B+=4)if(t?n=l:i=st(l),Dr(n,o,s,i,e),c[B]=f[B]^z[0],c[B+1]=f[B+1]^z[1],
c[B+2]=f[B+2]^z[2],c[B+3]=f[B+3]^z[3],l=l+1>>>0,!r&&!t&&l===0){let _=st(s)+1>>>0;if(s=st(_),_===0){let R=st(o)+1>>>0;o=st(R),R===0&&(n=st(st(n)+1>>>0))}}t?n=l:i=
st(l),z[0]=n,z[1]=o,z[2]=s,z[3]=i;return}let d=I[0],a=I[1],h=I[2],x=I[3],b=I[4],p=I[5],m=I[6],w=I[7],y=I[8],E=I[9],S=I[10],U=I[11],L=e-32,j=t?d&255:x>>>24,k,v,N,
O;if(t){let B=o^a,_=s^h,R=i^x;k=M[B>>>8&255]^H[_>>>16&255]^D[R>>>24]^b,v=q[B&255]^M[_>>>8&255]^H[R>>>16&255]^p,N=q[_&255]^M[R>>>8&255]^D[B>>>24]^m,O=q[R&255]^H[B>>>
16&255]^D[_>>>24]^w}else{let B=n^d,_=o^a,R=s^h;k=q[B&255]^M[_>>>8&255]^H[R>>>16&255]^b,v=q[_&255]^M[R>>>8&255]^D[B>>>24]^p,N=q[R&255]^H[B>>>16&255]^D[_>>>24]^m,
O=M[B>>>8&255]^H[_>>>16&255]^D[R>>>24]^w}let g=0;for(;g<u;){let B=l&255,_=256-B<<2,R=g+_<u?g+_:u,F,T,C;if(t){let bt=l^d;F=v^D[bt>>>24],T=N^H[bt>>>16&255],C=O^M[bt>>>
8&255]}else{let bt=st(l)^x;F=v^H[bt>>>16&255],T=N^M[bt>>>8&255],C=O^q[bt&255]}let P=M[F>>>8&255]^H[T>>>16&255]^D[C>>>24]^y,Z=q[F&255]^M[T>>>8&255]^H[C>>>16&255]^
E,V=q[T&255]^M[C>>>8&255]^D[F>>>24]^S,gt=q[C&255]^H[F>>>16&255]^D[T>>>24]^U;x0(k,P,Z,V,gt,B,j,t,f,c,g,R,L);let mt=R-g>>>2,rt=l+mt>>>0;if(!r&&!t&&rt<l){let bt=st(
s)+1>>>0;if(s=st(bt),bt===0){let Mt=st(o)+1>>>0;o=st(Mt),Mt===0&&(n=st(st(n)+1>>>0))}let Ot=n^d,Kt=o^a,wt=s^h;k=q[Ot&255]^M[Kt>>>8&255]^H[wt>>>16&255]^b,v=q[Kt&
255]^M[wt>>>8&255]^D[Ot>>>24]^p,N=q[wt&255]^H[Ot>>>16&255]^D[Kt>>>24]^m,O=M[Ot>>>8&255]^H[Kt>>>16&255]^D[wt>>>24]^w}l=rt,g=R}t?n=l:i=st(l),z[0]=n,z[1]=o,z[2]=s,
z[3]=i}var bf=1073741824;function mf(e,t,r,n,o,s,i,f,c){let u=f.length,l=u-u%Wo;if(l>0)if(rf&&((f.byteOffset|c.byteOffset)&3)===0){let d=0;for(;d<l;){let a=l-d>
bf?bf:l-d,h=a>>>2,x=new Int32Array(f.buffer,f.byteOffset+d,h),b=new Int32Array(c.buffer,c.byteOffset+d,h);pf(e,t,r,n,o,s,i,x,b,h),n=z[0],o=z[1],s=z[2],i=z[3],d+=
a}}else try{let d=0;for(;d<l;){let a=l-d>4096?4096:l-d,h=a>>>2;for(let x=0,b=d;x<h;x++,b+=4)Fn[x]=Kn(f,b);pf(e,t,r,n,o,s,i,Fn,Fn,h),n=z[0],o=z[1],s=z[2],i=z[3];
for(let x=0,b=d;x<h;x++,b+=4)Vn(c,b,Fn[x]);d+=a}}finally{Fn.fill(0)}if(l<u){Dr(n,o,s,i,e);try{Vn(wn,0,z[0]),Vn(wn,4,z[1]),Vn(wn,8,z[2]),Vn(wn,12,z[3]);for(let d=l,
a=0;d<u;d++,a++)c[d]=f[d]^wn[a]}finally{wn.fill(0)}}z[0]=n,z[1]=o,z[2]=s,z[3]=i}function yf(e,t,r,n){let o=t*8,s=r*8,i=Math.floor(o/4294967296)|0,f=o|0,c=Math.floor(s/4294967296)|0,u=s|0;n?qr(e,c,u,i,f):qr(e,i,f,c,u)}var gf=sf({blockSize:16,
nonceLength:12,tagLength:16,withAAD:!0,varSizeNonce:!0},function(t,r,n,...o){if(zo(o,!0),r.length<8)throw new Error("aes/gcm: invalid nonce length");let s=16,i=r.
length===12;function f(c,u){let l=n?n.length:0;Dr(0,0,0,0,c);let d=i?u+l:u+l+r.length,a=af(st(z[0]),st(z[1]),st(z[2]),st(z[3]),d),h,x,b,p;if(i)h=Kn(r,0),x=Kn(r,
4),b=Kn(r,8),p=16777216;else{gn(a,r,!1);let U=r.length*8;qr(a,0,0,Math.floor(U/4294967296)|0,U|0);let L=lf();h=st(L[0]),x=st(L[1]),b=st(L[2]),p=st(L[3]),uf()}Dr(
h,x,b,p,c);let m=st(z[0]),w=st(z[1]),y=st(z[2]),E=st(z[3]),S=st(st(p)+1>>>0);return{wipeLen:a,aadLen:l,j0:h,j1:x,j2:b,c3:S,tm0:m,tm1:w,tm2:y,tm3:E}}return{encrypt(c){
let u=c.length,l=0;try{let d=xf(t,I),a=new Uint8Array(u+s),h=f(d,u);l=h.wipeLen;let x=a.subarray(0,u);return mf(d,!1,!0,h.j0,h.j1,h.j2,h.c3,c,x),n&&h.aadLen&&gn(
l,n,!1),u&&gn(l,x,!1),yf(l,h.aadLen,u,!1),$o(a,u,h.tm0,h.tm1,h.tm2,h.tm3,!1),a}finally{I.fill(0),z.fill(0),l&&Yo(l)}},decrypt(c){let u=c.subarray(0,-s),l=c.subarray(
-s),d=u.length,a=0;try{let h=xf(t,I),x=f(h,d);if(a=x.wipeLen,n&&x.aadLen&&gn(a,n,!1),d&&gn(a,u,!1),yf(a,x.aadLen,d,!1),$o(Xo,0,x.tm0,x.tm1,x.tm2,x.tm3,!1),!of(Xo,
l))throw new Error("aes-gcm: invalid tag");let b=new Uint8Array(d);return mf(h,!1,!0,x.j0,x.j1,x.j2,x.c3,u,b),b}finally{I.fill(0),z.fill(0),Xo.fill(0),a&&Yo(a)}}}});var Hr="abad/sealed/v1",Jo="abad/envelope/v1",ts=8,p0=32,es=96,b0=16,m0=64,wf=64,Ef=128,y0={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},ae=class extends Error{name="Shut";constructor(t){super(y0[t]),this.reason=t}},Cr=e=>ot(e.bytes).
subarray(0,ts),Bf=e=>Math.max(wf,2**(32-Math.clz32(e))),Sf=e=>$("abad/opened/v1",e),vf=(e,t,r,n)=>gf(ot("abad/kem/v1",e.subarray(-es),Ao(re.pairing(t,r))),new Uint8Array(
12),$(e,n));function _f(e,t,r,n,o){let s=mr(),i=$(o),f=new Uint8Array(Bf(i.length));return f.set(i),f[i.length]=Ef,e=$(e,Oo(re.G2.Point.BASE,s).toBytes(!0)),$(e,
vf(e,Oo(br(r),s),t.point,n).encrypt(f))}function Af(e,t,r){let n=e.length-r-es-b0;if(!et(e.subarray(0,t.length),$(t))||n<wf||n!==Bf(n-1))throw new ae("malformed")}
function Of(e,t,r,n){let o=$(e.subarray(0,t+es)),s=_o(o.subarray(t)),i=vo(r);if(!s||!i)throw new ae("garbled");let f;try{f=vf(o,i,s,n).decrypt(e.subarray(o.length))}catch{
throw new ae("garbled")}let c=f.findLastIndex(u=>u!==0);if(f[c]!==Ef)throw new ae("garbled");return f.slice(0,c)}function g0(e,t,r){let{Point:n}=Vt,o=r.subarray(
0,32),s=n.Fn.create(Ct(Ye($(o,e,t))));try{return et(n.BASE.multiplyUnsafe(Ct(r.subarray(32))).subtract(n.fromBytes($(e),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function ns(e){let t=Hr.length+ts,r=t+we,n=r+p0,o=e.subarray(0,-m0);Af(o,Hr,n);let s=o.subarray(r,n);if(!g0(s,o,e.subarray(o.length)))throw new ae("fo\
rged");return{keyID:o.subarray(Hr.length,t),id:o.subarray(t,r),message:Sf(s),open:i=>Of(o,n,i,_t)}}function w0(e,t,r){vt(arguments,3);let n=kt(e),o=te(t);if(o?.
length!==we)throw new TypeError("an id has 32 hexadecimal digits");let s=Vt.utils.randomSecretKey(),i=Vt.getPublicKey(s),f=_f($(Hr,Cr(n),o,i),n,Sf(i),_t,r);return $(
f,Vt.sign(f,s))}var E0=(e,t)=>ns(e).open(te(t)??_t);function B0(e,t,r,n){vt(arguments,4);let o=kt(e);return _f($(Jo,Cr(o)),o,Dn(t),r,n)}function S0(e,t,r){vt(arguments,
3);let n=Jo.length+ts;return Af(e,Jo,n),Of(e,n,te(t)??_t,r)}var v0=(e,t,r)=>kt(e).signed(Dn(t),te(r)??_t);function _0(e,t){let{bytes:r,point:n}=kt(e),o=Dn(t);return{
key:r.slice(),message:o,pairing:re.pairing(br(o),n)}}var zn=er(32),A0=Ft({header:qe,certificate:At,digest:qt,place:zn,leaves:zn,path:ee(qt),record:zn,begin:zn,countSlice:At,endsSlice:At,recordSlice:At,skip:At,links:en,
headers:Zo,format:zn},{path:[],skip:_t,links:[],headers:[],format:0});function If(e,t){let r=t.integer("block"),n=t.integer("index"),o=t.hex("id",we),s=t.base64(
"value"),i=t.string("key"),f=t.base64("index_proof"),c=zt(A0,t.base64("proof"),"encoding"),{header:u}=c;A(c.format===(c.headers.length>0?Go:0),"encoding",c.format>
Go?eo:"the wrong format");let l=t.base64("endorsement"),d=l.length>0?zt(Xi,l,"encoding"):null;A(u.height===BigInt(r),"block","the proof is of another block"),A(
c.place<c.leaves&&c.leaves<=or,"batch","no block has such a place");let a=rr(ir(c),c.place,c.leaves,c.path);A(a&&et(a,u.root),"batch","the path does not lead to\
 the block's root"),A(!Fo(c.skip,c.record),"taken","the block has skipped this record");let h=$i(c);A(et(h.subarray(0,we),o)&&et(h.subarray(we),s),"value","the \
proof is of another id or value");let x=f.length>0;A(n<u.values,"index","the block has fewer values"),A(!x||tf(c,f)===n,"index","the value has another index");let{
key:b,earlier:p,signed:m}=Wi(e,i,u,c,d);return{proved:{block:r,index:n,indexProved:x,id:pt(o),value:s,time:new Date(Number(u.time)),hash:pt(ot(u.encoded)),key:b.
hex,signed:m},keyOfEra:p.find(({era:y})=>y>=u.era)?.key??b}}function O0(e,t){return vt(arguments,2),If(kt(e),new Lt(be(t))).proved}function I0(e,t){vt(arguments,
2);let r=kt(e),n=new Lt(be(t)),o=n.hex("opening"),{proved:s,keyOfEra:i}=If(r,n);try{let f=ns(s.value);return A(pt(f.id)===s.id,"opening","the value is sealed fo\
r another id"),et(f.keyID,Cr(i))?(A(i.signed(f.message,o),"opening","the opening is not the cluster's signature for this value"),{...s,text:f.open(o)}):{...s,text:null}}catch(f){
throw f instanceof ae?new Ht("opening","the value does not open: "+f.message):f}}export{Ht as ProofError,ae as Shut,Cn as TopicChecker,za as assembleTopic,re as bls12_381,v0 as certifies,Ao as encodePairing,Na as fingerprint,_0 as lockOf,S0 as openEnvelope,
E0 as openValue,mr as randomScalar,ya as ristretto255,B0 as sealTo,w0 as sealValue,Wc as verifyAttestation,Qc as verifyBeacon,Xc as verifyDecision,Yc as verifyEras,
I0 as verifyText,$a as verifyTopic,O0 as verifyValue};
