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

smol-toml 1.9.1

Copyright (c) Squirrel Chat et al., All rights reserved.

Redistribution and use in source and binary forms, with or without
modification, are permitted provided that the following conditions are met:

1. Redistributions of source code must retain the above copyright notice, this
   list of conditions and the following disclaimer.
2. Redistributions in binary form must reproduce the above copyright notice,
   this list of conditions and the following disclaimer in the
   documentation and/or other materials provided with the distribution.
3. Neither the name of the copyright holder nor the names of its contributors
   may be used to endorse or promote products derived from this software without
   specific prior written permission.

THIS SOFTWARE IS PROVIDED BY THE COPYRIGHT HOLDERS AND CONTRIBUTORS "AS IS" AND
ANY EXPRESS OR IMPLIED WARRANTIES, INCLUDING, BUT NOT LIMITED TO, THE IMPLIED
WARRANTIES OF MERCHANTABILITY AND FITNESS FOR A PARTICULAR PURPOSE ARE
DISCLAIMED. IN NO EVENT SHALL THE COPYRIGHT HOLDER OR CONTRIBUTORS BE LIABLE
FOR ANY DIRECT, INDIRECT, INCIDENTAL, SPECIAL, EXEMPLARY, OR CONSEQUENTIAL
DAMAGES (INCLUDING, BUT NOT LIMITED TO, PROCUREMENT OF SUBSTITUTE GOODS OR
SERVICES; LOSS OF USE, DATA, OR PROFITS; OR BUSINESS INTERRUPTION) HOWEVER
CAUSED AND ON ANY THEORY OF LIABILITY, WHETHER IN CONTRACT, STRICT LIABILITY,
OR TORT (INCLUDING NEGLIGENCE OR OTHERWISE) ARISING IN ANY WAY OUT OF THE USE
OF THIS SOFTWARE, EVEN IF ADVISED OF THE POSSIBILITY OF SUCH DAMAGE.
*/
var ot=class extends Error{name="ProofError";otherSigner=!1;constructor(t,n){super(`step ${t}: ${n}`),this.step=t,this.reason=n}};function v(e,t,n){if(!e)throw new ot(
t,n)}function j(e,t){let[n,r,o]=e;if(!(t<=1&&Number.isInteger(r)&&(Array.isArray(o)?o[r]===n:n===void 0&&o===void 0))&&[...e].slice(t).some(i=>i!==void 0))throw new TypeError(
`too many arguments: this call takes ${t>0?`at most ${t}`:"none"}`)}function pi(e){return e===null||Object.hasOwn(e,"isPrototypeOf")?[]:[...Object.entries(Object.
getOwnPropertyDescriptors(e)).filter(([,{enumerable:n,get:r}])=>n||r).map(([n])=>n),...pi(Object.getPrototypeOf(e))]}function st(e,t){let n=Object.keys(t).join(
", "),r={};if(!/^\[object (Object|Module)\]$/.test(Object.prototype.toString.call(e)))throw new TypeError(`the options are not a plain object like {${n}}`);for(let o of new Set(
pi(Object(e)))){if(!Object.hasOwn(t,o))throw new TypeError(`unknown option${/^\w{1,20}$/.test(o)?" "+o:""}: this call takes ${n}`);let s=Object(e)[o],i=s===void 0?
void 0:t[o](s,o);i!==void 0&&(r[o]=i)}return r}var Nt=e=>(t,n)=>t===null?void 0:e(t,n),pe=Nt((e,t)=>{if(typeof e!="boolean")throw new TypeError(`${t} is neither\
 true nor false`);return e}),Qe=Nt((e,t)=>{let{aborted:n,addEventListener:r}=Object(e);if(typeof n!="boolean"||typeof r!="function")throw new TypeError(`${t} is\
 not an AbortSignal`);return e}),bt=e=>(t,n)=>{if(!Number.isSafeInteger(t)||Number(t)<e)throw new TypeError(`${n} is not an integer from ${e} on`);return t},of=/^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d)?)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)?)?$/i,
sf=1e11;function af(e){let[,t,n,r="",o=""]=of.exec(e)??[];if(!t){let i=new Date(e);return e===i.toUTCString()||e===i.toString()?i.getTime():NaN}if(new Date(t).getUTCDate()!==
Number(t.slice(-2)))return NaN;let s=Number(r.slice(0,3).padEnd(3,"0"))+Number(/[1-9]/.test(r.slice(3)));return Date.parse(n?`${t}T${n}${o.toUpperCase()}`:t)+s}
var Re=Nt((e,t)=>{let n=NaN;typeof e=="string"?n=af(e.trim()):typeof e=="number"&&(e===0||e>=sf)?n=e:Object.prototype.toString.call(e)==="[object Date]"&&(n=Number(
e));let r=new Date(n),o=r.getUTCFullYear();if(!(o>=0&&o<=9999))throw new TypeError(`${t} is not a valid Date, Unix milliseconds, or a text like "2027-01-31" or \
"2027-01-31T12:00:00Z"`);return r});var Je=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function ie(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function ko(e){if(!Number.isSafeInteger(e)||e<0)throw new Error(
"positive integer expected, got "+e)}function it(e,...t){if(!ie(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("\
Uint8Array expected of length "+t+", got length="+e.length)}function Ao(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function bi(e,t){it(e);let n=t.outputLen;if(e.length<n)throw new Error("digestInto() expects output buffer of length at least "+n)}function tn(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function ur(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function yt(e,t){return e<<32-t|
e>>>t}var yi=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",cf=Array.from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function H(e){
if(it(e),yi)return e.toHex();let t="";for(let n=0;n<e.length;n++)t+=cf[e[n]];return t}var me={_0:48,_9:57,A:65,F:70,a:97,f:102};function mi(e){if(e>=me._0&&e<=me.
_9)return e-me._0;if(e>=me.A&&e<=me.F)return e-(me.A-10);if(e>=me.a&&e<=me.f)return e-(me.a-10)}function en(e){if(typeof e!="string")throw new Error("hex string\
 expected, got "+typeof e);if(yi)return Uint8Array.fromHex(e);let t=e.length,n=t/2;if(t%2)throw new Error("hex string expected, got unpadded hex of length "+t);
let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=mi(e.charCodeAt(s)),a=mi(e.charCodeAt(s+1));if(i===void 0||a===void 0){let c=e[s]+e[s+1];throw new Error(
'hex string expected, got non-hex character "'+c+'" at index '+s)}r[o]=i*16+a}return r}function ae(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function To(e){return typeof e=="string"&&(e=ae(e)),it(e),e}function Q(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];it(o),t+=o.length}let n=new Uint8Array(t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),
o+=s.length}return n}var lr=class{};function Oo(e){let t=r=>e().update(To(r)).digest(),n=e();return t.outputLen=n.outputLen,t.blockLen=n.blockLen,t.create=()=>e(),t}function Le(e=32){if(Je&&typeof Je.getRandomValues=="function")return Je.getRandomValues(new Uint8Array(e));if(Je&&typeof Je.randomBytes=="function")return Uint8Array.
from(Je.randomBytes(e));throw new Error("crypto.getRandomValues must be defined")}function ff(e,t,n,r){if(typeof e.setBigUint64=="function")return e.setBigUint64(t,n,r);let o=BigInt(32),s=BigInt(4294967295),i=Number(n>>o&s),a=Number(n&s),c=r?
4:0,f=r?0:4;e.setUint32(t+c,i,r),e.setUint32(t+f,a,r)}function gi(e,t,n){return e&t^~e&n}function wi(e,t,n){return e&t^e&n^t&n}var Rn=class extends lr{constructor(t,n,r,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=t,this.outputLen=n,this.padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),
this.view=ur(this.buffer)}update(t){Ao(this),t=To(t),it(t);let{view:n,buffer:r,blockLen:o}=this,s=t.length;for(let i=0;i<s;){let a=Math.min(o-this.pos,s-i);if(a===
o){let c=ur(t);for(;o<=s-i;i+=o)this.process(c,i);continue}r.set(t.subarray(i,i+a),this.pos),this.pos+=a,i+=a,this.pos===o&&(this.process(n,0),this.pos=0)}return this.
length+=t.length,this.roundClean(),this}digestInto(t){Ao(this),bi(t,this),this.finished=!0;let{buffer:n,view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,tn(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(r,0),i=0);for(let u=i;u<o;u++)n[u]=0;ff(r,o-8,BigInt(this.length*8),s),this.process(r,0);let a=ur(t),
c=this.outputLen;if(c%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let f=c/4,l=this.get();if(f>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let u=0;u<f;u++)a.setUint32(4*u,l[u],s)}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.destroy(),
r}_cloneInto(t){t||(t=new this.constructor),t.set(...this.get());let{blockLen:n,buffer:r,length:o,finished:s,destroyed:i,pos:a}=this;return t.destroyed=i,t.finished=
s,t.length=o,t.pos=a,o%n&&t.buffer.set(r),t}clone(){return this._cloneInto()}},be=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var mt=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var hr=BigInt(4294967295),xi=BigInt(32);function lf(e,t=!1){return t?{h:Number(e&hr),l:Number(e>>xi&hr)}:{h:Number(e>>xi&hr)|0,l:Number(e&hr)|0}}function Ei(e,t=!1){
let n=e.length,r=new Uint32Array(n),o=new Uint32Array(n);for(let s=0;s<n;s++){let{h:i,l:a}=lf(e[s],t);[r[s],o[s]]=[i,a]}return[r,o]}var _o=(e,t,n)=>e>>>n,Io=(e,t,n)=>e<<32-n|t>>>n,nn=(e,t,n)=>e>>>n|t<<32-n,rn=(e,t,n)=>e<<32-n|t>>>n,Ln=(e,t,n)=>e<<64-n|t>>>n-32,Cn=(e,t,n)=>e>>>n-32|t<<64-n;function ce(e,t,n,r){let o=(t>>>0)+(r>>>0);return{h:e+n+(o/2**32|0)|0,l:o|0}}var Bi=(e,t,n)=>(e>>>0)+(t>>>0)+(n>>>0),vi=(e,t,n,r)=>t+n+r+(e/2**32|0)|0,Si=(e,t,n,r)=>(e>>>
0)+(t>>>0)+(n>>>0)+(r>>>0),ki=(e,t,n,r,o)=>t+n+r+o+(e/2**32|0)|0,Ai=(e,t,n,r,o)=>(e>>>0)+(t>>>0)+(n>>>0)+(r>>>0)+(o>>>0),Ti=(e,t,n,r,o,s)=>t+n+r+o+s+(e/2**32|0)|
0;var hf=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),Ce=new Uint32Array(64),No=class extends Rn{constructor(t=32){super(64,t,8,!1),this.A=be[0]|0,this.B=be[1]|
0,this.C=be[2]|0,this.D=be[3]|0,this.E=be[4]|0,this.F=be[5]|0,this.G=be[6]|0,this.H=be[7]|0}get(){let{A:t,B:n,C:r,D:o,E:s,F:i,G:a,H:c}=this;return[t,n,r,o,s,i,a,
c]}set(t,n,r,o,s,i,a,c){this.A=t|0,this.B=n|0,this.C=r|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=a|0,this.H=c|0}process(t,n){for(let u=0;u<16;u++,n+=4)Ce[u]=t.getUint32(
n,!1);for(let u=16;u<64;u++){let h=Ce[u-15],d=Ce[u-2],p=yt(h,7)^yt(h,18)^h>>>3,m=yt(d,17)^yt(d,19)^d>>>10;Ce[u]=m+Ce[u-7]+p+Ce[u-16]|0}let{A:r,B:o,C:s,D:i,E:a,F:c,
G:f,H:l}=this;for(let u=0;u<64;u++){let h=yt(a,6)^yt(a,11)^yt(a,25),d=l+h+gi(a,c,f)+hf[u]+Ce[u]|0,m=(yt(r,2)^yt(r,13)^yt(r,22))+wi(r,o,s)|0;l=f,f=c,c=a,a=i+d|0,
i=s,s=o,o=r,r=d+m|0}r=r+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,a=a+this.E|0,c=c+this.F|0,f=f+this.G|0,l=l+this.H|0,this.set(r,o,s,i,a,c,f,l)}roundClean(){
tn(Ce)}destroy(){this.set(0,0,0,0,0,0,0,0),tn(this.buffer)}};var Oi=Ei(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(e=>BigInt(e))),df=Oi[0],pf=Oi[1],Me=new Uint32Array(80),De=new Uint32Array(
80),Uo=class extends Rn{constructor(t=64){super(128,t,16,!1),this.Ah=mt[0]|0,this.Al=mt[1]|0,this.Bh=mt[2]|0,this.Bl=mt[3]|0,this.Ch=mt[4]|0,this.Cl=mt[5]|0,this.
Dh=mt[6]|0,this.Dl=mt[7]|0,this.Eh=mt[8]|0,this.El=mt[9]|0,this.Fh=mt[10]|0,this.Fl=mt[11]|0,this.Gh=mt[12]|0,this.Gl=mt[13]|0,this.Hh=mt[14]|0,this.Hl=mt[15]|0}get(){
let{Ah:t,Al:n,Bh:r,Bl:o,Ch:s,Cl:i,Dh:a,Dl:c,Eh:f,El:l,Fh:u,Fl:h,Gh:d,Gl:p,Hh:m,Hl:w}=this;return[t,n,r,o,s,i,a,c,f,l,u,h,d,p,m,w]}set(t,n,r,o,s,i,a,c,f,l,u,h,d,p,m,w){
this.Ah=t|0,this.Al=n|0,this.Bh=r|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=a|0,this.Dl=c|0,this.Eh=f|0,this.El=l|0,this.Fh=u|0,this.Fl=h|0,this.Gh=d|0,this.
Gl=p|0,this.Hh=m|0,this.Hl=w|0}process(t,n){for(let y=0;y<16;y++,n+=4)Me[y]=t.getUint32(n),De[y]=t.getUint32(n+=4);for(let y=16;y<80;y++){let E=Me[y-15]|0,k=De[y-
15]|0,A=nn(E,k,1)^nn(E,k,8)^_o(E,k,7),_=rn(E,k,1)^rn(E,k,8)^Io(E,k,7),U=Me[y-2]|0,B=De[y-2]|0,T=nn(U,B,19)^Ln(U,B,61)^_o(U,B,6),L=rn(U,B,19)^Cn(U,B,61)^Io(U,B,6),
I=Si(_,L,De[y-7],De[y-16]),x=ki(I,A,T,Me[y-7],Me[y-16]);Me[y]=x|0,De[y]=I|0}let{Ah:r,Al:o,Bh:s,Bl:i,Ch:a,Cl:c,Dh:f,Dl:l,Eh:u,El:h,Fh:d,Fl:p,Gh:m,Gl:w,Hh:b,Hl:g}=this;
for(let y=0;y<80;y++){let E=nn(u,h,14)^nn(u,h,18)^Ln(u,h,41),k=rn(u,h,14)^rn(u,h,18)^Cn(u,h,41),A=u&d^~u&m,_=h&p^~h&w,U=Ai(g,k,_,pf[y],De[y]),B=Ti(U,b,E,A,df[y],
Me[y]),T=U|0,L=nn(r,o,28)^Ln(r,o,34)^Ln(r,o,39),I=rn(r,o,28)^Cn(r,o,34)^Cn(r,o,39),x=r&s^r&a^s&a,S=o&i^o&c^i&c;b=m|0,g=w|0,m=d|0,w=p|0,d=u|0,p=h|0,{h:u,l:h}=ce(
f|0,l|0,B|0,T|0),f=a|0,l=c|0,a=s|0,c=i|0,s=r|0,i=o|0;let N=Bi(T,I,S);r=vi(N,B,L,x),o=N|0}({h:r,l:o}=ce(this.Ah|0,this.Al|0,r|0,o|0)),{h:s,l:i}=ce(this.Bh|0,this.
Bl|0,s|0,i|0),{h:a,l:c}=ce(this.Ch|0,this.Cl|0,a|0,c|0),{h:f,l}=ce(this.Dh|0,this.Dl|0,f|0,l|0),{h:u,l:h}=ce(this.Eh|0,this.El|0,u|0,h|0),{h:d,l:p}=ce(this.Fh|0,
this.Fl|0,d|0,p|0),{h:m,l:w}=ce(this.Gh|0,this.Gl|0,m|0,w|0),{h:b,l:g}=ce(this.Hh|0,this.Hl|0,b|0,g|0),this.set(r,o,s,i,a,c,f,l,u,h,d,p,m,w,b,g)}roundClean(){tn(
Me,De)}destroy(){tn(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var Mn=Oo(()=>new No);var on=Oo(()=>new Uo);var Lo=BigInt(0),dr=BigInt(1);function sn(e,t=""){if(typeof e!="boolean"){let n=t&&`"${t}"`;throw new Error(n+"expected boolean, got type="+typeof e)}return e}function qe(e,t,n=""){let r=ie(
e),o=e?.length,s=t!==void 0;if(!r||s&&o!==t){let i=n&&`"${n}" `,a=s?` of length ${t}`:"",c=r?`length=${o}`:`type=${typeof e}`;throw new Error(i+"expected Uint8A\
rray"+a+", got "+c)}return e}function _i(e){if(typeof e!="string")throw new Error("hex string expected, got "+typeof e);return e===""?Lo:BigInt("0x"+e)}function gt(e){return _i(H(e))}function St(e){
return it(e),_i(H(Uint8Array.from(e).reverse()))}function at(e,t){return en(e.toString(16).padStart(t*2,"0"))}function Co(e,t){return at(e,t).reverse()}function nt(e,t,n){let r;if(typeof t=="string")try{r=en(t)}catch(s){throw new Error(e+" must be hex string or Uint8Array, cause: "+s)}else if(ie(t))r=Uint8Array.
from(t);else throw new Error(e+" must be hex string or Uint8Array");let o=r.length;if(typeof n=="number"&&o!==n)throw new Error(e+" of length "+n+" expected, go\
t "+o);return r}function Z(e,t){if(e.length!==t.length)return!1;let n=0;for(let r=0;r<e.length;r++)n|=e[r]^t[r];return n===0}function Mo(e){return Uint8Array.from(
e)}var Ro=e=>typeof e=="bigint"&&Lo<=e;function Do(e,t,n){return Ro(e)&&Ro(t)&&Ro(n)&&t<=e&&e<n}function pr(e,t,n,r){if(!Do(t,n,r))throw new Error("expected valid "+
e+": "+n+" <= n < "+r+", got "+t)}function ye(e){let t;for(t=0;e>Lo;e>>=dr,t+=1);return t}function Ii(e,t){return e>>BigInt(t)&dr}var Vt=e=>(dr<<BigInt(e))-dr;function Ni(e){return typeof e=="function"&&Number.isSafeInteger(e.outputLen)}function ge(e,t,n={}){if(!e||typeof e!="object")throw new Error("expected valid op\
tions object");function r(o,s,i){let a=e[o];if(i&&a===void 0)return;let c=typeof a;if(c!==s||a===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${c}`)}Object.entries(t).forEach(([o,s])=>r(o,s,!1)),Object.entries(n).forEach(([o,s])=>r(o,s,!0))}var bn=()=>{throw new Error("not implemented")};function Pe(e){
let t=new WeakMap;return(n,...r)=>{let o=t.get(n);if(o!==void 0)return o;let s=e(n,...r);return t.set(n,s),s}}var tt=new Uint8Array,M=(...e)=>Q(...e.map(t=>typeof t=="string"?ae(t):t)),G=(...e)=>Mn(M(...e)),Ut=e=>new DataView(e.buffer,e.byteOffset,e.length);function fe(e){
let t=new Uint8Array(8);return Ut(t).setBigUint64(0,BigInt(e)),t}function zt(e){try{return en(e)}catch{return null}}function Dt(e){let n="";for(let r=0;r<e.length;r+=
12288)n+=btoa(String.fromCharCode(...e.subarray(r,r+12288)));return n}var Ui=new Int8Array(128).fill(-1);[..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwx\
yz0123456789+/"].forEach((e,t)=>Ui[e.charCodeAt(0)]=t);function le(e){if(e.length%4!==0)return null;let t=e.length-(e.endsWith("==")?2:e.endsWith("=")?1:0),n=new Uint8Array(
Math.floor(t*3/4));for(let r=0,o=0,s=0,i=0;r<t;r++){let a=Ui[e.charCodeAt(r)]??-1;if(a<0)return null;s=s<<6|a,(i+=6)>=8&&(n[o++]=s>>(i-=8))}return n}var mf=16<<20,Ci=65536,Po=0,Ri=1,bf=2,yf=4,gf=5,wf=244,xf=245,Mi=246,Li=32,Ho="a later format, which needs a newer checker",qo=class{at=0;constructor(t,n){this.
data=t,this.step=n}need(t,n){t||v(!1,this.step,`CBOR at byte ${this.at}: ${n}`)}accept(t){return this.data[this.at]!==t?!1:(this.at++,!0)}skip(t){this.need(t<=this.
data.length-this.at,"cut short"),this.at+=Number(t)}head(t){this.skip(1);let n=this.data[this.at-1],r=n&31;if(this.need(n>>5===t&&r<28,"wrong type"),r<24)return r;
let o=1<<r-24;this.skip(o);let s=0n;for(let i=this.at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer t\
han needed"),o===8?s:Number(s)}elements(t){let n=this.accept(Mi)?0:this.head(yf);return this.need(n<=t,"too many elements"),Number(n)}};function kt(e,t,n){let r=new qo(
t,n);r.need(t.length<=mf,"more than 16 MiB");let o=e(r);return r.need(r.at===t.length,"bytes are left over"),o}var He=e=>BigInt(e.head(Po)),mr=e=>t=>{let n=t.head(
Po);return t.need(n<2**e,"a number is too large"),Number(n)};function Di(e){return e.accept(xf)?!0:(e.need(e.accept(wf),"wrong type"),!1)}function ut(e){if(e.accept(
Mi))return tt;let t=e.head(bf),n=e.at;return e.skip(t),e.data.subarray(n,e.at)}function wt(e){let t=ut(e);return e.need(t.length===32,"a hash does not have 32 b\
ytes"),t}function qi(e){let t=wt(e);return e.need(t.some(Boolean),"a hash is zero and not left out"),t}var Yt=(e,t=Ci)=>n=>{let r=[];for(let o=n.elements(t);o>0;o--)
r.push(e(n));return r};function Pi(e){for(let t=e.elements(Ci);t>0;t--)e.need(e.head(e.data[e.at]>>5===Ri?Ri:Po)<2**63,"a number is too large")}var Ef=e=>!e||typeof e==
"object"&&"length"in e&&e.length===0;function Rt(e,t={}){let n=Object.entries(e);return r=>{let o=r.at,s={},i=Number(r.head(gf));return n.forEach(([a,c],f)=>{i>
0&&r.accept(a==="format"?Li:f)?(i--,s[a]=c(r),a in t&&r.need(!Ef(s[a]),`${a} is empty and not left out`)):(a in t||r.need(!1,`${a} is missing`),s[a]=t[a])}),r.need(
i===0,r.data[r.at]===Li?Ho:"unknown key"),s.encoded=r.data.subarray(o,r.at),s}}var gr=4096,$e=Rt({version:mr(16),cluster:wt,era:He,height:He,previous:wt,time:He,accepted:Pi,root:wt,values:He,roster:wt,next:qi,last:Di},{next:tt,last:!1}),wr=e=>M(
"abad/block/v1",G(e.encoded)),xr=({digest:e,skip:t})=>t.length===0?e:G(e,t),Er=e=>G(Uint8Array.of(0),e),Dn=(e,t)=>G(Uint8Array.of(1),e,t),Hi=e=>2**(31-Math.clz32(
e-1));function br(e){if(e.length===1)return Er(e[0]);let t=Hi(e.length);return Dn(br(e.slice(0,t)),br(e.slice(t)))}function yr(e,t,n,r){if(n===1)return r.length===
0?Er(e):null;if(r.length===0)return null;let o=Hi(n),s=r[r.length-1],i=r.slice(0,-1),a=t<o?yr(e,t,o,i):yr(e,t-o,n-o,i);return a&&(t<o?Dn(a,s):Dn(s,a))}var At=BigInt(0),ht=BigInt(1),an=BigInt(2),Ki=BigInt(3),Fi=BigInt(4),ji=BigInt(5),Bf=BigInt(7),Zi=BigInt(8),vf=BigInt(9),Gi=BigInt(16);function et(e,t){let n=e%
t;return n>=At?n:t+n}function Xt(e,t,n){let r=e;for(;t-- >At;)r*=r,r%=n;return r}function $i(e,t){if(e===At)throw new Error("invert: expected non-zero number");if(t<=At)throw new Error(
"invert: expected positive modulus, got "+t);let n=et(e,t),r=t,o=At,s=ht,i=ht,a=At;for(;n!==At;){let f=r/n,l=r%n,u=o-i*f,h=s-a*f;r=n,n=l,o=i,s=a,i=u,a=h}if(r!==
ht)throw new Error("invert: does not exist");return et(o,t)}function $o(e,t,n){if(!e.eql(e.sqr(t),n))throw new Error("Cannot find square root")}function Vi(e,t){
let n=(e.ORDER+ht)/Fi,r=e.pow(t,n);return $o(e,r,t),r}function Sf(e,t){let n=(e.ORDER-ji)/Zi,r=e.mul(t,an),o=e.pow(r,n),s=e.mul(t,o),i=e.mul(e.mul(s,an),o),a=e.
mul(s,e.sub(i,e.ONE));return $o(e,a,t),a}function kf(e){let t=Tt(e),n=zi(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+Bf)/Gi;return(a,c)=>{let f=a.pow(c,
i),l=a.mul(f,r),u=a.mul(f,o),h=a.mul(f,s),d=a.eql(a.sqr(l),c),p=a.eql(a.sqr(u),c);f=a.cmov(f,l,d),l=a.cmov(h,u,p);let m=a.eql(a.sqr(l),c),w=a.cmov(f,l,m);return $o(
a,w,c),w}}function zi(e){if(e<Ki)throw new Error("sqrt is not defined for small field");let t=e-ht,n=0;for(;t%an===At;)t/=an,n++;let r=an,o=Tt(e);for(;qn(o,r)===
1;)if(r++>1e3)throw new Error("Cannot find square root: probably non-prime P");if(n===1)return Vi;let s=o.pow(r,t),i=(t+ht)/an;return function(c,f){if(c.is0(f))
return f;if(qn(c,f)!==1)throw new Error("Cannot find square root");let l=n,u=c.mul(c.ONE,s),h=c.pow(f,t),d=c.pow(f,i);for(;!c.eql(h,c.ONE);){if(c.is0(h))return c.
ZERO;let p=1,m=c.sqr(h);for(;!c.eql(m,c.ONE);)if(p++,m=c.sqr(m),p===l)throw new Error("Cannot find square root");let w=ht<<BigInt(l-p-1),b=c.pow(u,w);l=p,u=c.sqr(
b),h=c.mul(h,u),d=c.mul(d,b)}return d}}function Af(e){return e%Fi===Ki?Vi:e%Zi===ji?Sf:e%Gi===vf?kf(e):zi(e)}var xe=(e,t)=>(et(e,t)&ht)===ht,Tf=["create","isVal\
id","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function Br(e){let t={ORDER:"bigint",MASK:"bigint",BYTES:"nu\
mber",BITS:"number"},n=Tf.reduce((r,o)=>(r[o]="function",r),t);return ge(e,n),e}function Pn(e,t,n){if(n<At)throw new Error("invalid exponent, negatives unsuppor\
ted");if(n===At)return e.ONE;if(n===ht)return t;let r=e.ONE,o=t;for(;n>At;)n&ht&&(r=e.mul(r,o)),o=e.sqr(o),n>>=ht;return r}function qt(e,t,n=!1){let r=new Array(
t.length).fill(n?e.ZERO:void 0),o=t.reduce((i,a,c)=>e.is0(a)?i:(r[c]=i,e.mul(i,a)),e.ONE),s=e.inv(o);return t.reduceRight((i,a,c)=>e.is0(a)?i:(r[c]=e.mul(i,r[c]),
e.mul(i,a)),s),r}function qn(e,t){let n=(e.ORDER-ht)/an,r=e.pow(t,n),o=e.eql(r,e.ONE),s=e.eql(r,e.ZERO),i=e.eql(r,e.neg(e.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function Ko(e,t){t!==void 0&&ko(t);let n=t!==void 0?t:e.toString(2).length,r=Math.ceil(n/8);return{nBitLength:n,nByteLength:r}}function Tt(e,t,n=!1,r={}){if(e<=
At)throw new Error("invalid field: expected ORDER > 0, got "+e);let o,s,i=!1,a;if(typeof t=="object"&&t!=null){if(r.sqrt||n)throw new Error("cannot specify opts\
 in two arguments");let h=t;h.BITS&&(o=h.BITS),h.sqrt&&(s=h.sqrt),typeof h.isLE=="boolean"&&(n=h.isLE),typeof h.modFromBytes=="boolean"&&(i=h.modFromBytes),a=h.
allowedLengths}else typeof t=="number"&&(o=t),r.sqrt&&(s=r.sqrt);let{nBitLength:c,nByteLength:f}=Ko(e,o);if(f>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,u=Object.freeze({ORDER:e,isLE:n,BITS:c,BYTES:f,MASK:Vt(c),ZERO:At,ONE:ht,allowedLengths:a,create:h=>et(h,e),isValid:h=>{if(typeof h!=
"bigint")throw new Error("invalid field element: expected bigint, got "+typeof h);return At<=h&&h<e},is0:h=>h===At,isValidNot0:h=>!u.is0(h)&&u.isValid(h),isOdd:h=>(h&
ht)===ht,neg:h=>et(-h,e),eql:(h,d)=>h===d,sqr:h=>et(h*h,e),add:(h,d)=>et(h+d,e),sub:(h,d)=>et(h-d,e),mul:(h,d)=>et(h*d,e),pow:(h,d)=>Pn(u,h,d),div:(h,d)=>et(h*$i(
d,e),e),sqrN:h=>h*h,addN:(h,d)=>h+d,subN:(h,d)=>h-d,mulN:(h,d)=>h*d,inv:h=>$i(h,e),sqrt:s||(h=>(l||(l=Af(e)),l(u,h))),toBytes:h=>n?Co(h,f):at(h,f),fromBytes:(h,d=!0)=>{
if(a){if(!a.includes(h.length)||h.length>f)throw new Error("Field.fromBytes: expected "+a+" bytes, got "+h.length);let m=new Uint8Array(f);m.set(h,n?0:m.length-
h.length),h=m}if(h.length!==f)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+h.length);let p=n?St(h):gt(h);if(i&&(p=et(p,e)),!d&&!u.isValid(p))throw new Error(
"invalid field element: outside of range 0..ORDER");return p},invertBatch:h=>qt(u,h),cmov:(h,d,p)=>p?d:h});return Object.freeze(u)}function Yi(e){if(typeof e!="bigint")throw new Error("field order must be bigint");let t=e.toString(2).length;return Math.ceil(t/8)}function vr(e){let t=Yi(e);return t+
Math.ceil(t/2)}function Fo(e,t,n=!1){let r=e.length,o=Yi(t),s=vr(t);if(r<16||r<s||r>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+r);let i=n?St(
e):gt(e),a=et(i,t-ht)+ht;return n?Co(a,o):at(a,o)}var yn=BigInt(0),cn=BigInt(1);function Hn(e,t){let n=t.negate();return e?n:t}function Pt(e,t){let n=qt(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(
n[o])))}function Ji(e,t){if(!Number.isSafeInteger(e)||e<=0||e>t)throw new Error("invalid window size, expected [1.."+t+"], got W="+e)}function jo(e,t){Ji(e,t);let n=Math.
ceil(t/e)+1,r=2**(e-1),o=2**e,s=Vt(e),i=BigInt(e);return{windows:n,windowSize:r,mask:s,maxNumber:o,shiftBy:i}}function Xi(e,t,n){let{windowSize:r,mask:o,maxNumber:s,
shiftBy:i}=n,a=Number(e&o),c=e>>i;a>r&&(a-=s,c+=cn);let f=t*r,l=f+Math.abs(a)-1,u=a===0,h=a<0,d=t%2!==0;return{nextN:c,offset:l,isZero:u,isNeg:h,isNegF:d,offsetF:f}}
function _f(e,t){if(!Array.isArray(e))throw new Error("array expected");e.forEach((n,r)=>{if(!(n instanceof t))throw new Error("invalid point at index "+r)})}function If(e,t){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((n,r)=>{if(!t.isValid(n))throw new Error("invalid scalar at index "+r)})}var Zo=new WeakMap,
ta=new WeakMap;function Go(e){return ta.get(e)||1}function Wi(e){if(e!==yn)throw new Error("invalid wNAF")}var gn=class{constructor(t,n){this.BASE=t.BASE,this.ZERO=
t.ZERO,this.Fn=t.Fn,this.bits=n}_unsafeLadder(t,n,r=this.ZERO){let o=t;for(;n>yn;)n&cn&&(r=r.add(o)),o=o.double(),n>>=cn;return r}precomputeWindow(t,n){let{windows:r,
windowSize:o}=jo(n,this.bits),s=[],i=t,a=i;for(let c=0;c<r;c++){a=i,s.push(a);for(let f=1;f<o;f++)a=a.add(i),s.push(a);i=a.double()}return s}wNAF(t,n,r){if(!this.
Fn.isValid(r))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=jo(t,this.bits);for(let a=0;a<i.windows;a++){let{nextN:c,offset:f,isZero:l,isNeg:u,
isNegF:h,offsetF:d}=Xi(r,a,i);r=c,l?s=s.add(Hn(h,n[d])):o=o.add(Hn(u,n[f]))}return Wi(r),{p:o,f:s}}wNAFUnsafe(t,n,r,o=this.ZERO){let s=jo(t,this.bits);for(let i=0;i<
s.windows&&r!==yn;i++){let{nextN:a,offset:c,isZero:f,isNeg:l}=Xi(r,i,s);if(r=a,!f){let u=n[c];o=o.add(l?u.negate():u)}}return Wi(r),o}getPrecomputes(t,n,r){let o=Zo.
get(n);return o||(o=this.precomputeWindow(n,t),t!==1&&(typeof r=="function"&&(o=r(o)),Zo.set(n,o))),o}cached(t,n,r){let o=Go(t);return this.wNAF(o,this.getPrecomputes(
o,t,r),n)}unsafe(t,n,r,o){let s=Go(t);return s===1?this._unsafeLadder(t,n,o):this.wNAFUnsafe(s,this.getPrecomputes(s,t,r),n,o)}createCache(t,n){Ji(n,this.bits),
ta.set(t,n),Zo.delete(t)}hasCache(t){return Go(t)!==1}};function ea(e,t,n,r){let o=t,s=e.ZERO,i=e.ZERO;for(;n>yn||r>yn;)n&cn&&(s=s.add(o)),r&cn&&(i=i.add(o)),o=
o.double(),n>>=cn,r>>=cn;return{p1:s,p2:i}}function wn(e,t,n,r){_f(n,e),If(r,t);let o=n.length,s=r.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=e.ZERO,a=ye(BigInt(o)),c=1;a>12?c=a-3:a>4?c=a-2:a>0&&(c=2);let f=Vt(c),l=new Array(Number(f)+1).fill(i),u=Math.floor((t.BITS-1)/
c)*c,h=i;for(let d=u;d>=0;d-=c){l.fill(i);for(let m=0;m<s;m++){let w=r[m],b=Number(w>>BigInt(d)&f);l[b]=l[b].add(n[m])}let p=i;for(let m=l.length-1,w=i;m>0;m--)
w=w.add(l[m]),p=p.add(w);if(h=h.add(p),d!==0)for(let m=0;m<c;m++)h=h.double()}return h}function Qi(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return Br(t),t}else return Tt(e,{isLE:n})}function Sr(e,t,n={},r){
if(r===void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);for(let c of["p","n","h"]){let f=t[c];if(!(typeof f==
"bigint"&&f>yn))throw new Error(`CURVE.${c} must be positive bigint`)}let o=Qi(t.p,n.Fp,r),s=Qi(t.n,n.Fn,r),a=["Gx","Gy","a",e==="weierstrass"?"b":"d"];for(let c of a)
if(!o.isValid(t[c]))throw new Error(`CURVE.${c} must be valid field element of CURVE.Fp`);return t=Object.freeze(Object.assign({},t)),{CURVE:t,Fp:o,Fn:s}}var Nf=gt;function Ke(e,t){if($n(e),$n(t),e<0||e>=1<<8*t)throw new Error("invalid I2OSP input: "+e);let n=Array.from({length:t}).fill(0);for(let r=t-1;r>=0;r--)
n[r]=e&255,e>>>=8;return new Uint8Array(n)}function Uf(e,t){let n=new Uint8Array(e.length);for(let r=0;r<e.length;r++)n[r]=e[r]^t[r];return n}function $n(e){if(!Number.
isSafeInteger(e))throw new Error("number expected")}function na(e){if(!ie(e)&&typeof e!="string")throw new Error("DST must be Uint8Array or string");return typeof e==
"string"?ae(e):e}function Rf(e,t,n,r){it(e),$n(n),t=na(t),t.length>255&&(t=r(Q(ae("H2C-OVERSIZE-DST-"),t)));let{outputLen:o,blockLen:s}=r,i=Math.ceil(n/o);if(n>
65535||i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let a=Q(t,Ke(t.length,1)),c=Ke(0,s),f=Ke(n,2),l=new Array(i),u=r(Q(c,e,f,Ke(0,1),a));l[0]=
r(Q(u,Ke(1,1),a));for(let d=1;d<=i;d++){let p=[Uf(u,l[d-1]),Ke(d+1,1),a];l[d]=r(Q(...p))}return Q(...l).slice(0,n)}function Lf(e,t,n,r,o){if(it(e),$n(n),t=na(t),
t.length>255){let s=Math.ceil(2*r/8);t=o.create({dkLen:s}).update(ae("H2C-OVERSIZE-DST-")).update(t).digest()}if(n>65535||t.length>255)throw new Error("expand_m\
essage_xof: invalid lenInBytes");return o.create({dkLen:n}).update(e).update(Ke(n,2)).update(t).update(Ke(t.length,1)).digest()}function Vo(e,t,n){ge(n,{p:"bigi\
nt",m:"number",k:"number",hash:"function"});let{p:r,k:o,m:s,hash:i,expand:a,DST:c}=n;if(!Ni(n.hash))throw new Error("expected valid hash");it(e),$n(t);let f=r.toString(
2).length,l=Math.ceil((f+o)/8),u=t*s*l,h;if(a==="xmd")h=Rf(e,c,u,i);else if(a==="xof")h=Lf(e,c,u,o,i);else if(a==="_internal_pass")h=e;else throw new Error('exp\
and must be "xmd" or "xof"');let d=new Array(t);for(let p=0;p<t;p++){let m=new Array(s);for(let w=0;w<s;w++){let b=l*(w+p*s),g=h.subarray(b,b+l);m[w]=et(Nf(g),r)}
d[p]=m}return d}function zo(e,t){let n=t.map(r=>Array.from(r).reverse());return(r,o)=>{let[s,i,a,c]=n.map(u=>u.reduce((h,d)=>e.add(e.mul(h,r),d))),[f,l]=qt(e,[i,
c],!0);return r=e.mul(s,f),o=e.mul(o,e.mul(a,l)),{x:r,y:o}}}var Cf=ae("HashToScalar-");function Yo(e,t,n){if(typeof t!="function")throw new Error("mapToCurve() \
must be defined");function r(s){return e.fromAffine(t(s))}function o(s){let i=s.clearCofactor();return i.equals(e.ZERO)?e.ZERO:(i.assertValidity(),i)}return{defaults:n,
hashToCurve(s,i){let a=Object.assign({},n,i),c=Vo(s,2,a),f=r(c[0]),l=r(c[1]);return o(f.add(l))},encodeToCurve(s,i){let a=n.encodeDST?{DST:n.encodeDST}:{},c=Object.
assign({},n,a,i),f=Vo(s,1,c),l=r(f[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(r(s))},hashToScalar(s,i){let a=e.Fn.ORDER,c=Object.assign({},n,{p:a,m:1,DST:Cf},i);return Vo(s,1,
c)[0][0]}}}var ra=(e,t)=>(e+(e>=0?t:-t)/Ee)/t;function Mf(e,t,n){let[[r,o],[s,i]]=t,a=ra(i*e,n),c=ra(-o*e,n),f=e-a*r-c*s,l=-a*o-c*i,u=f<fn,h=l<fn;u&&(f=-f),h&&(l=-l);let d=Vt(
Math.ceil(ye(n)/2))+Ot;if(f<fn||f>=d||l<fn||l>=d)throw new Error("splitScalar (endomorphism): failed, k="+e);return{k1neg:u,k1:f,k2neg:h,k2:l}}var fn=BigInt(0),Ot=BigInt(1),Ee=BigInt(2),xn=BigInt(3),Xo=BigInt(4);function Kn(e,t){let{BYTES:n}=e,r;if(typeof t=="bigint")r=t;else{let o=nt("private key",t);
try{r=e.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${n}, got ${typeof t}`)}}if(!e.isValidNot0(r))throw new Error("invalid pr\
ivate key: out of range [1..N-1]");return r}function Df(e,t={}){let n=Sr("weierstrass",e,t),{Fp:r,Fn:o}=n,s=n.CURVE,{h:i,n:a}=s;ge(t,{},{allowInfinityPoint:"boo\
lean",clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:c}=t;if(c&&(!r.
is0(s.a)||typeof c.beta!="bigint"||!Array.isArray(c.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let f=Hf(r,o);function l(){
if(!r.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function u(I,x,S){let{x:N,y:q}=x.toAffine(),V=r.toBytes(N);if(sn(S,"is\
Compressed"),S){l();let O=!r.isOdd(q);return Q(qf(O),V)}else return Q(Uint8Array.of(4),V,r.toBytes(q))}function h(I){qe(I,void 0,"Point");let{publicKey:x,publicKeyUncompressed:S}=f,
N=I.length,q=I[0],V=I.subarray(1);if(N===x&&(q===2||q===3)){let O=r.fromBytes(V);if(!r.isValid(O))throw new Error("bad point: is not on curve, wrong x");let R=m(
O),C;try{C=r.sqrt(R)}catch(pt){let lt=pt instanceof Error?": "+pt.message:"";throw new Error("bad point: is not on curve, sqrt error"+lt)}l();let K=r.isOdd(C);return(q&
1)===1!==K&&(C=r.neg(C)),{x:O,y:C}}else if(N===S&&q===4){let O=r.BYTES,R=r.fromBytes(V.subarray(0,O)),C=r.fromBytes(V.subarray(O,O*2));if(!w(R,C))throw new Error(
"bad point: is not on curve");return{x:R,y:C}}else throw new Error(`bad point: got length ${N}, expected compressed=${x} or uncompressed=${S}`)}let d=t.toBytes||
u,p=t.fromBytes||h;function m(I){let x=r.sqr(I),S=r.mul(x,I);return r.add(r.add(S,r.mul(I,s.a)),s.b)}function w(I,x){let S=r.sqr(x),N=m(I);return r.eql(S,N)}if(!w(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let b=r.mul(r.pow(s.a,xn),Xo),g=r.mul(r.sqr(s.b),BigInt(27));if(r.is0(r.add(b,g)))throw new Error(
"bad curve params: a or b");function y(I,x,S=!1){if(!r.isValid(x)||S&&r.is0(x))throw new Error(`bad point coordinate ${I}`);return x}function E(I){if(!(I instanceof
B))throw new Error("ProjectivePoint expected")}function k(I){if(!c||!c.basises)throw new Error("no endo");return Mf(I,c.basises,o.ORDER)}let A=Pe((I,x)=>{let{X:S,
Y:N,Z:q}=I;if(r.eql(q,r.ONE))return{x:S,y:N};let V=I.is0();x==null&&(x=V?r.ONE:r.inv(q));let O=r.mul(S,x),R=r.mul(N,x),C=r.mul(q,x);if(V)return{x:r.ZERO,y:r.ZERO};
if(!r.eql(C,r.ONE))throw new Error("invZ was invalid");return{x:O,y:R}}),_=Pe(I=>{if(I.is0()){if(t.allowInfinityPoint&&!r.is0(I.Y))return;throw new Error("bad p\
oint: ZERO")}let{x,y:S}=I.toAffine();if(!r.isValid(x)||!r.isValid(S))throw new Error("bad point: x or y not field elements");if(!w(x,S))throw new Error("bad poi\
nt: equation left != right");if(!I.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function U(I,x,S,N,q){return S=new B(r.mul(
S.X,I),S.Y,S.Z),x=Hn(N,x),S=Hn(q,S),x.add(S)}class B{constructor(x,S,N){this.X=y("x",x),this.Y=y("y",S,!0),this.Z=y("z",N),Object.freeze(this)}static CURVE(){return s}static fromAffine(x){
let{x:S,y:N}=x||{};if(!x||!r.isValid(S)||!r.isValid(N))throw new Error("invalid affine point");if(x instanceof B)throw new Error("projective point not allowed");
return r.is0(S)&&r.is0(N)?B.ZERO:new B(S,N,r.ONE)}static fromBytes(x){let S=B.fromAffine(p(qe(x,void 0,"point")));return S.assertValidity(),S}static fromHex(x){
return B.fromBytes(nt("pointHex",x))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(x=8,S=!0){return L.createCache(this,x),S||this.
multiply(xn),this}assertValidity(){_(this)}hasEvenY(){let{y:x}=this.toAffine();if(!r.isOdd)throw new Error("Field doesn't support isOdd");return!r.isOdd(x)}equals(x){
E(x);let{X:S,Y:N,Z:q}=this,{X:V,Y:O,Z:R}=x,C=r.eql(r.mul(S,R),r.mul(V,q)),K=r.eql(r.mul(N,R),r.mul(O,q));return C&&K}negate(){return new B(this.X,r.neg(this.Y),
this.Z)}double(){let{a:x,b:S}=s,N=r.mul(S,xn),{X:q,Y:V,Z:O}=this,R=r.ZERO,C=r.ZERO,K=r.ZERO,F=r.mul(q,q),pt=r.mul(V,V),lt=r.mul(O,O),J=r.mul(q,V);return J=r.add(
J,J),K=r.mul(q,O),K=r.add(K,K),R=r.mul(x,K),C=r.mul(N,lt),C=r.add(R,C),R=r.sub(pt,C),C=r.add(pt,C),C=r.mul(R,C),R=r.mul(J,R),K=r.mul(N,K),lt=r.mul(x,lt),J=r.sub(
F,lt),J=r.mul(x,J),J=r.add(J,K),K=r.add(F,F),F=r.add(K,F),F=r.add(F,lt),F=r.mul(F,J),C=r.add(C,F),lt=r.mul(V,O),lt=r.add(lt,lt),F=r.mul(lt,J),R=r.sub(R,F),K=r.mul(
lt,pt),K=r.add(K,K),K=r.add(K,K),new B(R,C,K)}add(x){E(x);let{X:S,Y:N,Z:q}=this,{X:V,Y:O,Z:R}=x,C=r.ZERO,K=r.ZERO,F=r.ZERO,pt=s.a,lt=r.mul(s.b,xn),J=r.mul(S,V),
Zt=r.mul(N,O),Gt=r.mul(q,R),mn=r.add(S,N),vt=r.add(V,O);mn=r.mul(mn,vt),vt=r.add(J,Zt),mn=r.sub(mn,vt),vt=r.add(S,q);let se=r.add(V,R);return vt=r.mul(vt,se),se=
r.add(J,Gt),vt=r.sub(vt,se),se=r.add(N,q),C=r.add(O,R),se=r.mul(se,C),C=r.add(Zt,Gt),se=r.sub(se,C),F=r.mul(pt,vt),C=r.mul(lt,Gt),F=r.add(C,F),C=r.sub(Zt,F),F=r.
add(Zt,F),K=r.mul(C,F),Zt=r.add(J,J),Zt=r.add(Zt,J),Gt=r.mul(pt,Gt),vt=r.mul(lt,vt),Zt=r.add(Zt,Gt),Gt=r.sub(J,Gt),Gt=r.mul(pt,Gt),vt=r.add(vt,Gt),J=r.mul(Zt,vt),
K=r.add(K,J),J=r.mul(se,vt),C=r.mul(mn,C),C=r.sub(C,J),J=r.mul(mn,Zt),F=r.mul(se,F),F=r.add(F,J),new B(C,K,F)}subtract(x){return this.add(x.negate())}is0(){return this.
equals(B.ZERO)}multiply(x){let{endo:S}=t;if(!o.isValidNot0(x))throw new Error("invalid scalar: out of range");let N,q,V=O=>L.cached(this,O,R=>Pt(B,R));if(S){let{
k1neg:O,k1:R,k2neg:C,k2:K}=k(x),{p:F,f:pt}=V(R),{p:lt,f:J}=V(K);q=pt.add(J),N=U(S.beta,F,lt,O,C)}else{let{p:O,f:R}=V(x);N=O,q=R}return Pt(B,[N,q])[0]}multiplyUnsafe(x){
let{endo:S}=t,N=this;if(!o.isValid(x))throw new Error("invalid scalar: out of range");if(x===fn||N.is0())return B.ZERO;if(x===Ot)return N;if(L.hasCache(this))return this.
multiply(x);if(S){let{k1neg:q,k1:V,k2neg:O,k2:R}=k(x),{p1:C,p2:K}=ea(B,N,V,R);return U(S.beta,C,K,q,O)}else return L.unsafe(N,x)}multiplyAndAddUnsafe(x,S,N){let q=this.
multiplyUnsafe(S).add(x.multiplyUnsafe(N));return q.is0()?void 0:q}toAffine(x){return A(this,x)}isTorsionFree(){let{isTorsionFree:x}=t;return i===Ot?!0:x?x(B,this):
L.unsafe(this,a).is0()}clearCofactor(){let{clearCofactor:x}=t;return i===Ot?this:x?x(B,this):this.multiplyUnsafe(i)}isSmallOrder(){return this.multiplyUnsafe(i).
is0()}toBytes(x=!0){return sn(x,"isCompressed"),this.assertValidity(),d(B,this,x)}toHex(x=!0){return H(this.toBytes(x))}toString(){return`<Point ${this.is0()?"Z\
ERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.Z}toRawBytes(x=!0){return this.toBytes(x)}_setWindowSize(x){this.precompute(
x)}static normalizeZ(x){return Pt(B,x)}static msm(x,S){return wn(B,o,x,S)}static fromPrivateKey(x){return B.BASE.multiply(Kn(o,x))}}B.BASE=new B(s.Gx,s.Gy,r.ONE),
B.ZERO=new B(r.ZERO,r.ONE,r.ZERO),B.Fp=r,B.Fn=o;let T=o.BITS,L=new gn(B,t.endo?Math.ceil(T/2):T);return B.BASE.precompute(8),B}function qf(e){return Uint8Array.
of(e?2:3)}function Pf(e,t){let n=e.ORDER,r=fn;for(let p=n-Ot;p%Ee===fn;p/=Ee)r+=Ot;let o=r,s=Ee<<o-Ot-Ot,i=s*Ee,a=(n-Ot)/i,c=(a-Ot)/Ee,f=i-Ot,l=s,u=e.pow(t,a),h=e.
pow(t,(a+Ot)/Ee),d=(p,m)=>{let w=u,b=e.pow(m,f),g=e.sqr(b);g=e.mul(g,m);let y=e.mul(p,g);y=e.pow(y,c),y=e.mul(y,b),b=e.mul(y,m),g=e.mul(y,p);let E=e.mul(g,b);y=
e.pow(E,l);let k=e.eql(y,e.ONE);b=e.mul(g,h),y=e.mul(E,w),g=e.cmov(b,g,k),E=e.cmov(y,E,k);for(let A=o;A>Ot;A--){let _=A-Ee;_=Ee<<_-Ot;let U=e.pow(E,_),B=e.eql(U,
e.ONE);b=e.mul(g,w),w=e.mul(w,w),U=e.mul(E,w),g=e.cmov(b,g,B),E=e.cmov(U,E,B)}return{isValid:k,value:g}};if(e.ORDER%Xo===xn){let p=(e.ORDER-xn)/Xo,m=e.sqrt(e.neg(
t));d=(w,b)=>{let g=e.sqr(b),y=e.mul(w,b);g=e.mul(g,y);let E=e.pow(g,p);E=e.mul(E,y);let k=e.mul(E,m),A=e.mul(e.sqr(E),b),_=e.eql(A,w),U=e.cmov(k,E,_);return{isValid:_,
value:U}}}return d}function Wo(e,t){Br(e);let{A:n,B:r,Z:o}=t;if(!e.isValid(n)||!e.isValid(r)||!e.isValid(o))throw new Error("mapToCurveSimpleSWU: invalid opts");
let s=Pf(e,o);if(!e.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let a,c,f,l,u,h,d,p;a=e.sqr(i),a=e.mul(a,o),c=e.sqr(a),c=e.add(c,a),f=e.add(
c,e.ONE),f=e.mul(f,r),l=e.cmov(o,e.neg(c),!e.eql(c,e.ZERO)),l=e.mul(l,n),c=e.sqr(f),h=e.sqr(l),u=e.mul(h,n),c=e.add(c,u),c=e.mul(c,f),h=e.mul(h,l),u=e.mul(h,r),
c=e.add(c,u),d=e.mul(a,f);let{isValid:m,value:w}=s(c,h);p=e.mul(a,i),p=e.mul(p,w),d=e.cmov(d,f,m),p=e.cmov(p,w,m);let b=e.isOdd(i)===e.isOdd(p);p=e.cmov(e.neg(p),
p,b);let g=qt(e,[l],!0)[0];return d=e.mul(d,g),{x:d,y:p}}}function Hf(e,t){return{secretKey:t.BYTES,publicKey:1+e.BYTES,publicKeyUncompressed:1+2*e.BYTES,publicKeyHasPrefix:!0,
signature:2*t.BYTES}}function Qo(e){let{CURVE:t,curveOpts:n}=$f(e),r=Df(t,n);return Ff(e,r)}function $f(e){let t={a:e.a,b:e.b,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},n=e.Fp,r=e.allowedPrivateKeyLengths?
Array.from(new Set(e.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=Tt(t.n,{BITS:e.nBitLength,allowedLengths:r,modFromBytes:e.wrapPrivateKey}),s={Fp:n,
Fn:o,allowInfinityPoint:e.allowInfinityPoint,endo:e.endo,isTorsionFree:e.isTorsionFree,clearCofactor:e.clearCofactor,fromBytes:e.fromBytes,toBytes:e.toBytes};return{
CURVE:t,curveOpts:s}}function Kf(e,t,n){function r(o){let s=e.sqr(o),i=e.mul(s,o);return e.add(e.add(i,e.mul(o,t)),n)}return r}function Ff(e,t){let{Fp:n,Fn:r}=t;function o(i){return Do(
i,Ot,r.ORDER)}let s=Kf(n,e.a,e.b);return Object.assign({},{CURVE:e,Point:t,ProjectivePoint:t,normPrivateKeyToScalar:i=>Kn(r,i),weierstrassEquation:s,isWithinCurveOrder:o})}var jf=BigInt(0),kr=BigInt(1),oa=BigInt(2),En=BigInt(3);function Zf(e){let t=[];for(;e>kr;e>>=kr)(e&kr)===jf?t.unshift(0):(e&En)===En?(t.unshift(-1),e+=kr):t.unshift(
1);return t}function Jo(e){if(!Array.isArray(e)||e.length===0)throw new Error("expected non-empty array")}function Gf(e,t,n,r){let{Fp2:o,Fp12:s}=e,{twistType:i,
ateLoopSize:a,xNegative:c,postPrecompute:f}=r,l;if(i==="multiplicative")l=(y,E,k,A,_,U)=>s.mul014(A,y,o.mul(E,_),o.mul(k,U));else if(i==="divisive")l=(y,E,k,A,_,U)=>s.
mul034(A,o.mul(k,U),o.mul(E,_),y);else throw new Error("bls: unknown twist type");let u=o.div(o.ONE,o.mul(o.ONE,oa));function h(y,E,k,A){let _=o.sqr(k),U=o.sqr(
A),B=o.mulByB(o.mul(U,En)),T=o.mul(B,En),L=o.sub(o.sub(o.sqr(o.add(k,A)),U),_),I=o.sub(B,_),x=o.mul(o.sqr(E),En),S=o.neg(L);return y.push([I,x,S]),E=o.mul(o.mul(
o.mul(o.sub(_,T),E),k),u),k=o.sub(o.sqr(o.mul(o.add(_,T),u)),o.mul(o.sqr(B),En)),A=o.mul(_,L),{Rx:E,Ry:k,Rz:A}}function d(y,E,k,A,_,U){let B=o.sub(k,o.mul(U,A)),
T=o.sub(E,o.mul(_,A)),L=o.sub(o.mul(B,_),o.mul(T,U)),I=o.neg(B),x=T;y.push([L,I,x]);let S=o.sqr(T),N=o.mul(S,T),q=o.mul(S,E),V=o.add(o.sub(N,o.mul(q,oa)),o.mul(
o.sqr(B),A));return E=o.mul(T,V),k=o.sub(o.mul(o.sub(q,V),B),o.mul(N,k)),A=o.mul(A,N),{Rx:E,Ry:k,Rz:A}}let p=Zf(a),m=Pe(y=>{let E=y,{x:k,y:A}=E.toAffine(),_=k,U=A,
B=o.neg(A),T=_,L=U,I=o.ONE,x=[];for(let S of p){let N=[];({Rx:T,Ry:L,Rz:I}=h(N,T,L,I)),S&&({Rx:T,Ry:L,Rz:I}=d(N,T,L,I,_,S===-1?B:U)),x.push(N)}if(f){let S=x[x.length-
1];f(T,L,I,_,U,d.bind(null,S))}return x});function w(y,E=!1){let k=s.ONE;if(y.length){let A=y[0][0].length;for(let _=0;_<A;_++){k=s.sqr(k);for(let[U,B,T]of y)for(let[
L,I,x]of U[_])k=l(L,I,x,k,B,T)}}return c&&(k=s.conjugate(k)),E?s.finalExponentiate(k):k}function b(y,E=!0){let k=[];Pt(t,y.map(({g1:A})=>A)),Pt(n,y.map(({g2:A})=>A));
for(let{g1:A,g2:_}of y){if(A.is0()||_.is0())throw new Error("pairing is not available for ZERO point");A.assertValidity(),_.assertValidity();let U=A.toAffine();
k.push([m(_),U.x,U.y])}return w(k,E)}function g(y,E,k=!0){return b([{g1:y,g2:E}],k)}return{Fp12:s,millerLoopBatch:w,pairing:g,pairingBatch:b,calcPairingPrecomputes:m}}
function sa(e,t,n,r,o){let{Fp12:s,pairingBatch:i}=e;function a(u){return u instanceof t.Point?u:t.Point.fromHex(u)}function c(u){return u instanceof n.Point?u:n.
Point.fromHex(u)}function f(u){if(!(u instanceof n.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return u}let l=o?(u,h)=>({g1:h,
g2:u}):(u,h)=>({g1:u,g2:h});return{getPublicKey(u){let h=Kn(t.Point.Fn,u);return t.Point.BASE.multiply(h)},sign(u,h,d){if(d!=null)throw new Error("sign() expect\
s 2 arguments");let p=Kn(t.Point.Fn,h);return f(u).assertValidity(),u.multiply(p)},verify(u,h,d,p){if(p!=null)throw new Error("verify() expects 3 arguments");u=
c(u),d=a(d);let m=d.negate(),w=t.Point.BASE,b=f(h),g=u,y=i([l(m,b),l(w,g)]);return s.eql(y,s.ONE)},verifyBatch(u,h,d){if(Jo(h),d.length!==h.length)throw new Error(
"amount of public keys and messages should be equal");let p=c(u),m=h,w=d.map(a),b=new Map;for(let E=0;E<w.length;E++){let k=w[E],A=m[E],_=b.get(A);_===void 0&&(_=
[],b.set(A,_)),_.push(k)}let g=[],y=t.Point.BASE;try{for(let[E,k]of b){let A=k.reduce((_,U)=>_.add(U));g.push(l(A,E))}return g.push(l(y.negate(),p)),s.eql(i(g),
s.ONE)}catch{return!1}},aggregatePublicKeys(u){Jo(u),u=u.map(d=>a(d));let h=u.reduce((d,p)=>d.add(p),t.Point.ZERO);return h.assertValidity(),h},aggregateSignatures(u){
Jo(u),u=u.map(d=>c(d));let h=u.reduce((d,p)=>d.add(p),n.Point.ZERO);return h.assertValidity(),h},hash(u,h){it(u);let d=h?{DST:h}:void 0;return n.hashToCurve(u,d)},
Signature:r}}function ia(e){let{Fp:t,Fr:n,Fp2:r,Fp6:o,Fp12:s}=e.fields,i=Qo(e.G1),a=Object.assign(i,Yo(i.Point,e.G1.mapToCurve,{...e.htfDefaults,...e.G1.htfDefaults})),
c=Qo(e.G2),f=Object.assign(c,Yo(c.Point,e.G2.mapToCurve,{...e.htfDefaults,...e.G2.htfDefaults})),l=Gf(e.fields,a.Point,f.Point,{...e.params,postPrecompute:e.postPrecompute}),
{millerLoopBatch:u,pairing:h,pairingBatch:d,calcPairingPrecomputes:p}=l,m=sa(l,a,f,e.G2.Signature,!1),w=sa(l,f,a,e.G1.ShortSignature,!0),b=e.randomBytes||Le,g=()=>{
let O=vr(n.ORDER);return Fo(b(O),n.ORDER)},y={randomSecretKey:g,randomPrivateKey:g,calcPairingPrecomputes:p},{ShortSignature:E}=e.G1,{Signature:k}=e.G2;function A(O,R){
return O instanceof a.Point?O:w.hash(nt("point",O),R?.DST)}function _(O,R){return O instanceof f.Point?O:m.hash(nt("point",O),R?.DST)}function U(O){return m.getPublicKey(
O).toBytes(!0)}function B(O){return w.getPublicKey(O).toBytes(!0)}function T(O,R,C){let K=_(O,C),F=m.sign(K,R);return O instanceof f.Point?F:k.toBytes(F)}function L(O,R,C){
let K=A(O,C),F=w.sign(K,R);return O instanceof a.Point?F:E.toBytes(F)}function I(O,R,C,K){let F=_(R,K);return m.verify(O,F,C)}function x(O,R,C,K){let F=A(R,K);return w.
verify(O,F,C)}function S(O){let R=m.aggregatePublicKeys(O);return O[0]instanceof a.Point?R:R.toBytes(!0)}function N(O){let R=m.aggregateSignatures(O);return O[0]instanceof
f.Point?R:k.toBytes(R)}function q(O){let R=w.aggregateSignatures(O);return O[0]instanceof a.Point?R:E.toBytes(R)}function V(O,R,C,K){let F=R.map(pt=>_(pt,K));return m.
verifyBatch(O,F,C)}return a.Point.BASE.precompute(4),{longSignatures:m,shortSignatures:w,millerLoopBatch:u,pairing:h,pairingBatch:d,verifyBatch:V,fields:{Fr:n,Fp:t,
Fp2:r,Fp6:o,Fp12:s},params:{ateLoopSize:e.params.ateLoopSize,twistType:e.params.twistType,r:e.params.r,G1b:e.G1.b,G2b:e.G2.b},utils:y,getPublicKey:U,getPublicKeyForShortSignatures:B,
sign:T,signShortSignature:L,verify:I,verifyShortSignature:x,aggregatePublicKeys:S,aggregateSignatures:N,aggregateShortSignatures:q,G1:a,G2:f,Signature:k,ShortSignature:E}}var aa=BigInt(0),Be=BigInt(1),_t=BigInt(2),ca=BigInt(3);function rs(e,t,n,r,o=1,s){let i=BigInt(s===void 0?r:s),a=n**BigInt(r),c=[];for(let f=0;f<o;f++){let l=BigInt(
f+1),u=[];for(let h=0,d=Be;h<r;h++){let p=(l*d-l)/i%a;u.push(e.pow(t,p)),d*=n}c.push(u)}return c}function la(e,t,n){let r=t.pow(n,(e.ORDER-Be)/ca),o=t.pow(n,(e.
ORDER-Be)/_t);function s(h,d){let p=t.mul(t.frobeniusMap(h,1),r),m=t.mul(t.frobeniusMap(d,1),o);return[p,m]}let i=t.pow(n,(e.ORDER**_t-Be)/ca),a=t.pow(n,(e.ORDER**
_t-Be)/_t);if(!t.eql(a,t.neg(t.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function c(h,d){return[t.mul(h,i),t.neg(d)]}let f=h=>(d,p)=>{let m=p.toAffine(),
w=h(m.x,m.y);return d.fromAffine({x:w[0],y:w[1]})},l=f(s),u=f(c);return{psi:s,psi2:c,G2psi:l,G2psi2:u,PSI_X:r,PSI_Y:o,PSI2_X:i,PSI2_Y:a}}var fa=(e,t)=>{if(t.length!==
2)throw new Error("invalid tuple");let n=t.map(r=>e.create(r));return{c0:n[0],c1:n[1]}},ts=class{constructor(t,n={}){this.MASK=Be;let r=t.ORDER,o=r*r;this.Fp=t,
this.ORDER=o,this.BITS=ye(o),this.BYTES=Math.ceil(ye(o)/8),this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,c1:t.ZERO},this.Fp_NONRESIDUE=t.create(
n.NONRESIDUE||BigInt(-1)),this.Fp_div2=t.div(t.ONE,_t),this.NONRESIDUE=fa(t,n.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=rs(t,this.Fp_NONRESIDUE,t.ORDER,2)[0],
this.mulByB=n.Fp2mulByB,Object.seal(this)}fromBigTuple(t){return fa(this.Fp,t)}create(t){return t}isValid({c0:t,c1:n}){function r(o,s){return typeof o=="bigint"&&
aa<=o&&o<s}return r(t,this.ORDER)&&r(n,this.ORDER)}is0({c0:t,c1:n}){return this.Fp.is0(t)&&this.Fp.is0(n)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}eql({
c0:t,c1:n},{c0:r,c1:o}){return this.Fp.eql(t,r)&&this.Fp.eql(n,o)}neg({c0:t,c1:n}){return{c0:this.Fp.neg(t),c1:this.Fp.neg(n)}}pow(t,n){return Pn(this,t,n)}invertBatch(t){
return qt(this,t)}add(t,n){let{c0:r,c1:o}=t,{c0:s,c1:i}=n;return{c0:this.Fp.add(r,s),c1:this.Fp.add(o,i)}}sub({c0:t,c1:n},{c0:r,c1:o}){return{c0:this.Fp.sub(t,r),
c1:this.Fp.sub(n,o)}}mul({c0:t,c1:n},r){let{Fp:o}=this;if(typeof r=="bigint")return{c0:o.mul(t,r),c1:o.mul(n,r)};let{c0:s,c1:i}=r,a=o.mul(t,s),c=o.mul(n,i),f=o.
sub(a,c),l=o.sub(o.mul(o.add(t,n),o.add(s,i)),o.add(a,c));return{c0:f,c1:l}}sqr({c0:t,c1:n}){let{Fp:r}=this,o=r.add(t,n),s=r.sub(t,n),i=r.add(t,t);return{c0:r.mul(
o,s),c1:r.mul(i,n)}}addN(t,n){return this.add(t,n)}subN(t,n){return this.sub(t,n)}mulN(t,n){return this.mul(t,n)}sqrN(t){return this.sqr(t)}div(t,n){let{Fp:r}=this;
return this.mul(t,typeof n=="bigint"?r.inv(r.create(n)):this.inv(n))}inv({c0:t,c1:n}){let{Fp:r}=this,o=r.inv(r.create(t*t+n*n));return{c0:r.mul(o,r.create(t)),c1:r.
mul(o,r.create(-n))}}sqrt(t){let{Fp:n}=this,r=this,{c0:o,c1:s}=t;if(n.is0(s))return qn(n,o)===1?r.create({c0:n.sqrt(o),c1:n.ZERO}):r.create({c0:n.ZERO,c1:n.sqrt(
n.div(o,this.Fp_NONRESIDUE))});let i=n.sqrt(n.sub(n.sqr(o),n.mul(n.sqr(s),this.Fp_NONRESIDUE))),a=n.mul(n.add(i,o),this.Fp_div2);qn(n,a)===-1&&(a=n.sub(a,i));let f=n.
sqrt(a),l=r.create({c0:f,c1:n.div(n.mul(s,this.Fp_div2),f)});if(!r.eql(r.sqr(l),t))throw new Error("Cannot find square root");let u=l,h=r.neg(u),{re:d,im:p}=r.reim(
u),{re:m,im:w}=r.reim(h);return p>w||p===w&&d>m?u:h}isOdd(t){let{re:n,im:r}=this.reim(t),o=n%_t,s=n===aa,i=r%_t;return BigInt(o||s&&i)==Be}fromBytes(t){let{Fp:n}=this;
if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:n.fromBytes(t.subarray(0,n.BYTES)),c1:n.fromBytes(t.subarray(n.BYTES))}}toBytes({
c0:t,c1:n}){return Q(this.Fp.toBytes(t),this.Fp.toBytes(n))}cmov({c0:t,c1:n},{c0:r,c1:o},s){return{c0:this.Fp.cmov(t,r,s),c1:this.Fp.cmov(n,o,s)}}reim({c0:t,c1:n}){
return{re:t,im:n}}Fp4Square(t,n){let r=this,o=r.sqr(t),s=r.sqr(n);return{first:r.add(r.mulByNonresidue(s),o),second:r.sub(r.sub(r.sqr(r.add(t,n)),o),s)}}mulByNonresidue({
c0:t,c1:n}){return this.mul({c0:t,c1:n},this.NONRESIDUE)}frobeniusMap({c0:t,c1:n},r){return{c0:t,c1:this.Fp.mul(n,this.FROBENIUS_COEFFICIENTS[r%2])}}},es=class{constructor(t){
this.MASK=Be,this.Fp2=t,this.ORDER=t.ORDER,this.BITS=3*t.BITS,this.BYTES=3*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO,c2:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO,c2:t.ZERO};let{Fp:n}=t,r=rs(t,t.NONRESIDUE,n.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=r[0],this.FROBENIUS_COEFFICIENTS_2=r[1],Object.seal(this)}add({
c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i}){let{Fp2:a}=this;return{c0:a.add(t,o),c1:a.add(n,s),c2:a.add(r,i)}}sub({c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i}){let{Fp2:a}=this;return{
c0:a.sub(t,o),c1:a.sub(n,s),c2:a.sub(r,i)}}mul({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(t,o),c1:s.mul(n,o),c2:s.mul(r,o)};let{c0:i,
c1:a,c2:c}=o,f=s.mul(t,i),l=s.mul(n,a),u=s.mul(r,c);return{c0:s.add(f,s.mulByNonresidue(s.sub(s.mul(s.add(n,r),s.add(a,c)),s.add(l,u)))),c1:s.add(s.sub(s.mul(s.
add(t,n),s.add(i,a)),s.add(f,l)),s.mulByNonresidue(u)),c2:s.sub(s.add(l,s.mul(s.add(t,r),s.add(i,c))),s.add(f,u))}}sqr({c0:t,c1:n,c2:r}){let{Fp2:o}=this,s=o.sqr(
t),i=o.mul(o.mul(t,n),_t),a=o.mul(o.mul(n,r),_t),c=o.sqr(r);return{c0:o.add(o.mulByNonresidue(a),s),c1:o.add(o.mulByNonresidue(c),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(t,n),r))),a),s),c)}}addN(t,n){return this.add(t,n)}subN(t,n){return this.sub(t,n)}mulN(t,n){return this.mul(t,n)}sqrN(t){return this.sqr(t)}create(t){
return t}isValid({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return o.isValid(t)&&o.isValid(n)&&o.isValid(r)}is0({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return o.is0(t)&&o.is0(
n)&&o.is0(r)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}neg({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return{c0:o.neg(t),c1:o.neg(n),c2:o.neg(r)}}eql({c0:t,c1:n,
c2:r},{c0:o,c1:s,c2:i}){let{Fp2:a}=this;return a.eql(t,o)&&a.eql(n,s)&&a.eql(r,i)}sqrt(t){return bn()}div(t,n){let{Fp2:r}=this,{Fp:o}=r;return this.mul(t,typeof n==
"bigint"?o.inv(o.create(n)):this.inv(n))}pow(t,n){return Pn(this,t,n)}invertBatch(t){return qt(this,t)}inv({c0:t,c1:n,c2:r}){let{Fp2:o}=this,s=o.sub(o.sqr(t),o.
mulByNonresidue(o.mul(r,n))),i=o.sub(o.mulByNonresidue(o.sqr(r)),o.mul(t,n)),a=o.sub(o.sqr(n),o.mul(t,r)),c=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(r,i),o.mul(
n,a))),o.mul(t,s)));return{c0:o.mul(c,s),c1:o.mul(c,i),c2:o.mul(c,a)}}fromBytes(t){let{Fp2:n}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+t.length);let r=n.BYTES;return{c0:n.fromBytes(t.subarray(0,r)),c1:n.fromBytes(t.subarray(r,r*2)),c2:n.fromBytes(t.subarray(2*r))}}toBytes({c0:t,c1:n,c2:r}){
let{Fp2:o}=this;return Q(o.toBytes(t),o.toBytes(n),o.toBytes(r))}cmov({c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i},a){let{Fp2:c}=this;return{c0:c.cmov(t,o,a),c1:c.cmov(n,s,
a),c2:c.cmov(r,i,a)}}fromBigSix(t){let{Fp2:n}=this;if(!Array.isArray(t)||t.length!==6)throw new Error("invalid Fp6 usage");return{c0:n.fromBigTuple(t.slice(0,2)),
c1:n.fromBigTuple(t.slice(2,4)),c2:n.fromBigTuple(t.slice(4,6))}}frobeniusMap({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(t,o),c1:s.mul(s.frobeniusMap(
n,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(r,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;return{c0:s.
mul(t,o),c1:s.mul(n,o),c2:s.mul(r,o)}}mulByNonresidue({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(r),c1:t,c2:n}}mul1({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(r,o)),c1:s.mul(t,o),c2:s.mul(n,o)}}mul01({c0:t,c1:n,c2:r},o,s){let{Fp2:i}=this,a=i.mul(t,o),c=i.mul(n,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(n,r),s),c)),a),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(t,n)),a),c),c2:i.add(i.sub(i.mul(i.add(t,r),o),a),c)}}},ns=class{constructor(t,n){this.MASK=
Be;let{Fp2:r}=t,{Fp:o}=r;this.Fp6=t,this.ORDER=r.ORDER,this.BITS=2*t.BITS,this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO},this.FROBENIUS_COEFFICIENTS=rs(r,r.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=n.X_LEN,this.finalExponentiate=n.Fp12finalExponentiate}create(t){return t}isValid({
c0:t,c1:n}){let{Fp6:r}=this;return r.isValid(t)&&r.isValid(n)}is0({c0:t,c1:n}){let{Fp6:r}=this;return r.is0(t)&&r.is0(n)}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}neg({c0:t,c1:n}){let{Fp6:r}=this;return{c0:r.neg(t),c1:r.neg(n)}}eql({c0:t,c1:n},{c0:r,c1:o}){let{Fp6:s}=this;return s.eql(t,r)&&s.eql(n,o)}sqrt(t){bn()}inv({
c0:t,c1:n}){let{Fp6:r}=this,o=r.inv(r.sub(r.sqr(t),r.mulByNonresidue(r.sqr(n))));return{c0:r.mul(t,o),c1:r.neg(r.mul(n,o))}}div(t,n){let{Fp6:r}=this,{Fp2:o}=r,{
Fp:s}=o;return this.mul(t,typeof n=="bigint"?s.inv(s.create(n)):this.inv(n))}pow(t,n){return Pn(this,t,n)}invertBatch(t){return qt(this,t)}add({c0:t,c1:n},{c0:r,
c1:o}){let{Fp6:s}=this;return{c0:s.add(t,r),c1:s.add(n,o)}}sub({c0:t,c1:n},{c0:r,c1:o}){let{Fp6:s}=this;return{c0:s.sub(t,r),c1:s.sub(n,o)}}mul({c0:t,c1:n},r){let{
Fp6:o}=this;if(typeof r=="bigint")return{c0:o.mul(t,r),c1:o.mul(n,r)};let{c0:s,c1:i}=r,a=o.mul(t,s),c=o.mul(n,i);return{c0:o.add(a,o.mulByNonresidue(c)),c1:o.sub(
o.mul(o.add(t,n),o.add(s,i)),o.add(a,c))}}sqr({c0:t,c1:n}){let{Fp6:r}=this,o=r.mul(t,n);return{c0:r.sub(r.sub(r.mul(r.add(r.mulByNonresidue(n),t),r.add(t,n)),o),
r.mulByNonresidue(o)),c1:r.add(o,o)}}addN(t,n){return this.add(t,n)}subN(t,n){return this.sub(t,n)}mulN(t,n){return this.mul(t,n)}sqrN(t){return this.sqr(t)}fromBytes(t){
let{Fp6:n}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:n.fromBytes(t.subarray(0,n.BYTES)),c1:n.fromBytes(t.subarray(
n.BYTES))}}toBytes({c0:t,c1:n}){let{Fp6:r}=this;return Q(r.toBytes(t),r.toBytes(n))}cmov({c0:t,c1:n},{c0:r,c1:o},s){let{Fp6:i}=this;return{c0:i.cmov(t,r,s),c1:i.
cmov(n,o,s)}}fromBigTwelve(t){let{Fp6:n}=this;return{c0:n.fromBigSix(t.slice(0,6)),c1:n.fromBigSix(t.slice(6,12))}}frobeniusMap(t,n){let{Fp6:r}=this,{Fp2:o}=r,{
c0:s,c1:i,c2:a}=r.frobeniusMap(t.c1,n),c=this.FROBENIUS_COEFFICIENTS[n%12];return{c0:r.frobeniusMap(t.c0,n),c1:r.create({c0:o.mul(s,c),c1:o.mul(i,c),c2:o.mul(a,
c)})}}mulByFp2({c0:t,c1:n},r){let{Fp6:o}=this;return{c0:o.mulByFp2(t,r),c1:o.mulByFp2(n,r)}}conjugate({c0:t,c1:n}){return{c0:t,c1:this.Fp6.neg(n)}}mul014({c0:t,
c1:n},r,o,s){let{Fp6:i}=this,{Fp2:a}=i,c=i.mul01(t,r,o),f=i.mul1(n,s);return{c0:i.add(i.mulByNonresidue(f),c),c1:i.sub(i.sub(i.mul01(i.add(n,t),r,a.add(o,s)),c),
f)}}mul034({c0:t,c1:n},r,o,s){let{Fp6:i}=this,{Fp2:a}=i,c=i.create({c0:a.mul(t.c0,r),c1:a.mul(t.c1,r),c2:a.mul(t.c2,r)}),f=i.mul01(n,o,s),l=i.mul01(i.add(t,n),a.
add(r,o),s);return{c0:i.add(i.mulByNonresidue(f),c),c1:i.sub(l,i.add(c,f))}}_cyclotomicSquare({c0:t,c1:n}){let{Fp6:r}=this,{Fp2:o}=r,{c0:s,c1:i,c2:a}=t,{c0:c,c1:f,
c2:l}=n,{first:u,second:h}=o.Fp4Square(s,f),{first:d,second:p}=o.Fp4Square(c,a),{first:m,second:w}=o.Fp4Square(i,l),b=o.mulByNonresidue(w);return{c0:r.create({c0:o.
add(o.mul(o.sub(u,s),_t),u),c1:o.add(o.mul(o.sub(d,i),_t),d),c2:o.add(o.mul(o.sub(m,a),_t),m)}),c1:r.create({c0:o.add(o.mul(o.add(b,c),_t),b),c1:o.add(o.mul(o.add(
h,f),_t),h),c2:o.add(o.mul(o.add(p,l),_t),p)})}}_cyclotomicExp(t,n){let r=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)r=this._cyclotomicSquare(r),Ii(n,o)&&(r=this.
mul(r,t));return r}};function ua(e){let t=Tt(e.ORDER),n=new ts(t,e),r=new es(n),o=new ns(r,e);return{Fp:t,Fp2:n,Fp6:r,Fp12:o}}var xt=BigInt(0),Ar=BigInt(1),Ht=BigInt(2),Tr=BigInt(3),Fn=BigInt(4),Fe=BigInt("0xd201000000010000"),Vf=ye(Fe),ln={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:xt,b:Fn,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},zf=Tt(ln.n,{modFromBytes:!0,isLE:!0}),{Fp:D,Fp2:z,Fp6:Yf,
Fp12:Y}=ua({ORDER:ln.p,X_LEN:Vf,FP2_NONRESIDUE:[Ar,Ar],Fp2mulByB:({c0:e,c1:t})=>{let n=D.mul(e,Fn),r=D.mul(t,Fn);return{c0:D.sub(n,r),c1:D.add(n,r)}},Fp12finalExponentiate:e=>{
let t=Fe,n=Y.div(Y.frobeniusMap(e,6),e),r=Y.mul(Y.frobeniusMap(n,2),n),o=Y.conjugate(Y._cyclotomicExp(r,t)),s=Y.mul(Y.conjugate(Y._cyclotomicSquare(r)),o),i=Y.conjugate(
Y._cyclotomicExp(s,t)),a=Y.conjugate(Y._cyclotomicExp(i,t)),c=Y.mul(Y.conjugate(Y._cyclotomicExp(a,t)),Y._cyclotomicSquare(o)),f=Y.conjugate(Y._cyclotomicExp(c,
t)),l=Y.frobeniusMap(Y.mul(o,a),2),u=Y.frobeniusMap(Y.mul(i,r),3),h=Y.frobeniusMap(Y.mul(c,Y.conjugate(r)),1),d=Y.mul(Y.mul(f,Y.conjugate(s)),r);return Y.mul(Y.
mul(Y.mul(l,u),h),d)}}),{G2psi:ha,G2psi2:Xf}=la(D,z,z.div(z.ONE,z.NONRESIDUE)),os=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",encodeDST:"BL\
S_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:D.ORDER,m:2,k:128,expand:"xmd",hash:Mn}),as={p:z.ORDER,n:ln.n,h:BigInt("0x5d543a95414e7f1091d50792876a202cd91de4547\
085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:z.ZERO,b:z.fromBigTuple([Fn,Fn]),Gx:z.fromBigTuple([BigInt("0x024aa2b\
2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc\
7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:z.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e1935486\
08b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},Or=jn(D.toBytes(xt),{infinity:!0,compressed:!0});
function _r(e){e=e.slice();let t=e[0]&224,n=!!(t>>7&1),r=!!(t>>6&1),o=!!(t>>5&1);return e[0]&=31,{compressed:n,infinity:r,sort:o,value:e}}function jn(e,t){if(e[0]&
224)throw new Error("setMask: non-empty mask");return t.compressed&&(e[0]|=128),t.infinity&&(e[0]|=64),t.sort&&(e[0]|=32),e}function Wf(e,t,n){let{BYTES:r,ORDER:o}=D,
s=t.is0(),{x:i,y:a}=t.toAffine();if(n){if(s)return Or.slice();let c=!!(a*Ht/o);return jn(at(i,r),{compressed:!0,sort:c})}else return s?Q(Uint8Array.of(64),new Uint8Array(
2*r-1)):Q(at(i,r),at(a,r))}function ss(e){e.assertValidity();let{BYTES:t,ORDER:n}=D,{x:r,y:o}=e.toAffine();if(e.is0())return Or.slice();let s=!!(o*Ht/n);return jn(
at(r,t),{compressed:!0,sort:s})}function Qf(e){let{compressed:t,infinity:n,sort:r,value:o}=_r(e),{BYTES:s,ORDER:i}=D;if(o.length===48&&t){let a=gt(o),c=D.create(
a&Vt(D.BITS));if(n){if(c!==xt)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:xt,y:xt}}let f=D.add(D.pow(c,Tr),D.create(ln.
b)),l=D.sqrt(f);if(!l)throw new Error("invalid G1 point: compressed point");return l*Ht/i!==BigInt(r)&&(l=D.neg(l)),{x:D.create(c),y:D.create(l)}}else if(o.length===
96&&!t){let a=gt(o.subarray(0,s)),c=gt(o.subarray(s));if(n){if(a!==xt||c!==xt)throw new Error("G1: non-empty point at infinity");return Wt.G1.Point.ZERO.toAffine()}
return{x:D.create(a),y:D.create(c)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function da(e){let{infinity:t,sort:n,value:r}=_r(nt("signatur\
eHex",e,48)),o=D.ORDER,s=Wt.G1.Point,i=gt(r);if(t)return s.ZERO;let a=D.create(i&Vt(D.BITS)),c=D.add(D.pow(a,Tr),D.create(ln.b)),f=D.sqrt(c);if(!f)throw new Error(
"invalid G1 point: compressed");let l=BigInt(n);f*Ht/o!==l&&(f=D.neg(f));let u=s.fromAffine({x:a,y:f});return u.assertValidity(),u}function Jf(e,t,n){let{BYTES:r,
ORDER:o}=D,s=t.is0(),{x:i,y:a}=t.toAffine();if(n){if(s)return Q(Or,at(xt,r));let c=!!(a.c1===xt?a.c0*Ht/o:a.c1*Ht/o);return Q(jn(at(i.c1,r),{compressed:!0,sort:c}),
at(i.c0,r))}else{if(s)return Q(Uint8Array.of(64),new Uint8Array(4*r-1));let{re:c,im:f}=z.reim(i),{re:l,im:u}=z.reim(a);return Q(at(f,r),at(c,r),at(u,r),at(l,r))}}
function is(e){e.assertValidity();let{BYTES:t}=D;if(e.is0())return Q(Or,at(xt,t));let{x:n,y:r}=e.toAffine(),{re:o,im:s}=z.reim(n),{re:i,im:a}=z.reim(r),f=!!((a>
xt?a*Ht:i*Ht)/D.ORDER&Ar),l=o;return Q(jn(at(s,t),{sort:f,compressed:!0}),at(l,t))}function tl(e){let{BYTES:t,ORDER:n}=D,{compressed:r,infinity:o,sort:s,value:i}=_r(
e);if(!r&&!o&&s||!r&&o&&s||s&&o&&r)throw new Error("invalid encoding flag: "+(e[0]&224));let a=(c,f,l)=>gt(c.slice(f,l));if(i.length===96&&r){if(o){if(i.reduce(
(p,m)=>p!==0?m+1:m,0)>0)throw new Error("invalid G2 point: compressed");return{x:z.ZERO,y:z.ZERO}}let c=a(i,0,t),f=a(i,t,2*t),l=z.create({c0:D.create(f),c1:D.create(
c)}),u=z.add(z.pow(l,Tr),as.b),h=z.sqrt(u),d=h.c1===xt?h.c0*Ht/n:h.c1*Ht/n?Ar:xt;return h=s&&d>0?h:z.neg(h),{x:l,y:h}}else if(i.length===192&&!r){if(o){if(i.reduce(
(h,d)=>h!==0?d+1:d,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:z.ZERO,y:z.ZERO}}let c=a(i,0*t,1*t),f=a(i,1*t,2*t),l=a(i,2*t,3*t),u=a(i,3*t,4*
t);return{x:z.fromBigTuple([f,c]),y:z.fromBigTuple([u,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function pa(e){let{ORDER:t}=D,{infinity:n,
sort:r,value:o}=_r(nt("signatureHex",e)),s=Wt.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature length, expected 96/192 byte\
s");let a=gt(o.slice(0,i)),c=gt(o.slice(i));if(n)return s.ZERO;let f=D.create(a&Vt(D.BITS)),l=D.create(c),u=z.create({c0:l,c1:f}),h=z.add(z.pow(u,Tr),as.b),d=z.
sqrt(h);if(!d)throw new Error("Failed to find a square root");let{re:p,im:m}=z.reim(d),w=BigInt(r),b=m>xt&&m*Ht/t!==w,g=m===xt&&p*Ht/t!==w;(b||g)&&(d=z.neg(d));
let y=s.fromAffine({x:u,y:d});return y.assertValidity(),y}var Wt=ia({fields:{Fp:D,Fp2:z,Fp6:Yf,Fp12:Y,Fr:zf},G1:{...ln,Fp:D,htfDefaults:{...os,m:1,DST:"BLS_SIG_\
BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(e,t)=>{let n=BigInt("0x5f19672fdf76ce51ba69c6076a0f77eaddb3a93be6f8\
9688de17d813620a00022e01fffffffefffe"),r=new e(D.mul(t.X,n),t.Y,t.Z);return t.multiplyUnsafe(Fe).negate().multiplyUnsafe(Fe).equals(r)},clearCofactor:(e,t)=>t.multiplyUnsafe(
Fe).add(t),mapToCurve:sl,fromBytes:Qf,toBytes:Wf,ShortSignature:{fromBytes(e){return it(e),da(e)},fromHex(e){return da(e)},toBytes(e){return ss(e)},toRawBytes(e){
return ss(e)},toHex(e){return H(ss(e))}}},G2:{...as,Fp:z,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f178731db956d82bf015\
d1212b02ec0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...os},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:il,isTorsionFree:(e,t)=>t.
multiplyUnsafe(Fe).negate().equals(ha(e,t)),clearCofactor:(e,t)=>{let n=Fe,r=t.multiplyUnsafe(n).negate(),o=ha(e,t),s=t.double();return s=Xf(e,s),s=s.subtract(o),
o=r.add(o),o=o.multiplyUnsafe(n).negate(),s=s.add(o),s=s.subtract(r),s.subtract(t)},fromBytes:tl,toBytes:Jf,Signature:{fromBytes(e){return it(e),pa(e)},fromHex(e){
return pa(e)},toBytes(e){return is(e)},toRawBytes(e){return is(e)},toHex(e){return H(is(e))}}},params:{ateLoopSize:Fe,r:ln.n,xNegative:!0,twistType:"multiplicat\
ive"},htfDefaults:os,hash:Mn}),el=zo(z,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6","0x5c759507e8e333e\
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
feb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(e=>e.map(t=>z.fromBigTuple(t.map(BigInt))))),nl=zo(D,[["0x11a05f2b1e833340b809101dd99815856b303e88a2d7005ff2627\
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
000000000000000000000000000001"]].map(e=>e.map(t=>BigInt(t)))),rl=Wo(D,{A:D.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac98936\
f8da0e0f97f5cf428082d584c1d")),B:D.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98e172be0")),Z:D.create(
BigInt(11))}),ol=Wo(z,{A:z.create({c0:D.create(xt),c1:D.create(BigInt(240))}),B:z.create({c0:D.create(BigInt(1012)),c1:D.create(BigInt(1012))}),Z:z.create({c0:D.
create(BigInt(-2)),c1:D.create(BigInt(-1))})});function sl(e){let{x:t,y:n}=rl(D.create(e[0]));return nl(t,n)}function il(e){let{x:t,y:n}=ol(z.fromBigTuple(e));return el(
t,n)}var{G1:ba,G2:ya,fields:{Fp12:ma,Fr:ga}}=Wt,al="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",cl=48;function wa(e,t){try{let n=e.fromBytes(t);return n.assertValidity(),
!n.is0()&&Z(n.toBytes(!0),t)?n:null}catch{return null}}var cs=e=>wa(ba.Point,e),fs=e=>wa(ya.Point,e),Ir=e=>ba.hashToCurve(e,{DST:al}),ls=({c0:e,c1:t})=>M(...[t,
e].flatMap(n=>[n.c2,n.c1,n.c0]).flatMap(n=>[n.c1,n.c0]).map(n=>at(n,cl))),Nr=()=>gt(Le(64))%(ga.ORDER-1n)+1n;function us(e,t){let n=Nr();return e.multiply(n).add(
e.multiply(ga.sub(t,n)))}var Bn=class e{constructor(t,n){this.bytes=t,this.hex=H(t),this.point=n}static from(t){let n=t&&fs(t);return t&&n&&new e(t,n)}signed(t,n){
let r=cs(n);return r!==null&&ma.eql(Wt.pairingBatch([{g1:r.negate(),g2:ya.Point.BASE},{g1:Ir(t),g2:this.point}]),ma.ONE)}},Zn=null;function ct(e){if(!Zn||Zn.hex!==
e){let t=zt(String(e).trim());if(Zn=Bn.from(t),!Zn)throw new TypeError("this is not the key of a cluster"+(t?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return Zn}var X=class e{#t;constructor(t){v(typeof t=="object"&&t!==null&&!Array.isArray(t),"encoding","expected a JSON object"),this.#t=t}object(t){return new e(this.#t[t])}any(t){
return this.#t[t]??null}array(t){let n=this.#t[t]??[];return v(Array.isArray(n),"encoding",`${t} is not an array`),n}flag(t){return this.any(t)!==null&&this.boolean(
t)}boolean(t){let n=this.#t[t];return v(typeof n=="boolean","encoding",`${t} is neither true nor false`),n}integer(t){let n=this.#t[t]??0;return v(typeof n=="nu\
mber"&&Number.isSafeInteger(n)&&n>=0,"encoding",`${t} is not an integer from 0 to 2^53 - 1`),n}string(t){let n=this.#t[t]??"";return v(typeof n=="string","encod\
ing",`${t} is not a string`),n}base64(t){let n=le(this.string(t));return v(n,"encoding",`${t} is not base64`),n}hex(t,n){let r=(this.#t[t]??null)===null?new Uint8Array(
n??0):zt(this.string(t));return v(r,"encoding",`${t} is not hexadecimal`),v(n===void 0||r.length===n,"encoding",`${t} does not have ${n} bytes`),r}};function Lt(e){let t=Object.prototype.toString.call(e);return t==="[object ArrayBuffer]"?new Uint8Array(e):t==="[object Uint8Array]"&&ArrayBuffer.isView(e)?new Uint8Array(
e.buffer,e.byteOffset,e.byteLength):null}var fl=1<<20;function Qt(e,t){let n=typeof e=="string"?e:Lt(e);if(n===null)throw new TypeError(`${t} is neither text no\
r bytes`);if(n.length>fl)throw new TypeError(`${t} is too large`);return typeof n=="string"?n.replace(/^\uFEFF/,""):hs(n)}var hs=e=>new TextDecoder(e[0]===255?"\
utf-16le":e[0]===254?"utf-16be":"utf-8").decode(e),ll=/PRIVATE KEY-----|PuTTY-User-Key-File|b3BlbnNzaC1rZXktdj|CAQ[AE]wBQYDK2VwBCIE|LS0tLS1CRUdJTiB(PUEVOU1NI|QUklWQVRF)/,
$t=e=>ll.test(e);function xa(e){let t=Lt(e);return t?hs(t):typeof e=="string"?e:null}function Ea(e){try{return JSON.parse(e.trim())}catch{throw new ot("encoding","the text is no\
t JSON")}}function ve(e){let t=xa(e);return t===null?e:Ea(t)}function Ba(e){let t=xa(e);if(t!==null)return t.split(/(?<=\})[ \t\r]*\n\s*(?=\{)/).flatMap(Ea);if(typeof e==
"object"&&e!==null&&Symbol.iterator in e)return e;if(Object.prototype.toString.call(e)==="[object Object]")return[e];throw new TypeError("the proof of a topic i\
s an array of pages, one page, or the text or bytes of a file with them")}var un=Yt(Rt({header:$e,certificate:ut,key:ut,members:wt}));function Ur(e,t,n){let r=n&&Bn.from(zt(n.named));return!r||r.hex===t.hex||!r.signed(n.message,n.certificate)?
new ot("key",e):Object.assign(new ot("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function va(e,t,n){t.forEach(
({header:s,key:i,members:a},c)=>{v(s.last&&Z(s.next,G("abad/next/v1",i,a)),"key","a link's block does not name its key"),v(c===0||s.era>t[c-1].header.era,"key",
"the links are not in the order of their eras")});let r=[],o=e;for(let s of t.slice(t.findLastIndex(i=>Z(i.key,e.bytes))+1)){if(!o.signed(wr(s.header),s.certificate))
throw r.length===0?Ur("the links do not begin with the trusted key",o,n):new ot("key","a link is not signed by the key before it");r.push({era:s.header.era,key:o});
let i=Bn.from(s.key);v(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:r}}function Rr(e,t,n,r){let{key:o,earlier:s}=va(e,t,n);if(n.named!==""&&n.named!==
o.hex)throw Ur("the proof names a key that does not follow from the trusted one",o,n);return v(o.signed(n.message,n.certificate),"certificate",`the ${r} is not \
signed by this key`),{key:o,earlier:s}}function Lr(e,t){j(arguments,2);let n=ct(e),r=new X(ve(t)),o=r.string("key"),s=va(n,kt(un,r.base64("links"),"encoding"));
return v(s.key.hex===o,"key","the links do not lead to the named key"),{key:o}}var Gn=({topic:e,value:t})=>M("abad/attested/v1",G(e),G(t));function ul(e,t){j(arguments,2);let n=ct(e),r=new X(ve(t)),o=r.string("name"),s=r.boolean("value"),i=r.
object("proof"),a=i.string("key"),c=i.hex("certificate"),f=M("abad/decided/v1",i.hex("cluster",32),fe(i.integer("era")),G(o),Uint8Array.of(Number(s))),l=n.signed(
f,c);if(!l&&a!==""&&a!==n.hex)throw Ur("the decision names another key",n,{named:a,message:f,certificate:c});return v(l,"certificate","the decision is not signe\
d by this key"),{name:o,value:s}}function hl(e,t){j(arguments,2);let n=ct(e),r=new X(ve(t)),o={topic:r.string("topic"),value:r.base64("value")};return v(n.signed(
Gn(o),r.hex("certificate")),"certificate","the attestation is not signed by this key"),o}function dl(e,t){j(arguments,2);let n=ct(e),r=new X(ve(t)),o=r.integer(
"round"),s=r.hex("signature"),i=G(s);return v(r.string("randomness")===H(i),"value","the randomness is not the hash of the signature"),v(n.signed(G(fe(o)),s),"c\
ertificate","the round is not signed by this key"),{round:o,randomness:i}}var je=BigInt(0),dt=BigInt(1),ds=BigInt(2),pl=BigInt(8);function ml(e,t,n,r){let o=e.sqr(n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),a=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));
return e.eql(i,a)}function bl(e,t={}){let n=Sr("edwards",e,t,t.FpFnLE),{Fp:r,Fn:o}=n,s=n.CURVE,{h:i}=s;ge(t,{},{uvRatio:"function"});let a=ds<<BigInt(o.BYTES*8)-
dt,c=w=>r.create(w),f=t.uvRatio||((w,b)=>{try{return{isValid:!0,value:r.sqrt(r.div(w,b))}}catch{return{isValid:!1,value:je}}});if(!ml(r,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(w,b,g=!1){let y=g?dt:je;return pr("coordinate "+w,b,y,a),b}function u(w){if(!(w instanceof p))throw new Error("E\
xtendedPoint expected")}let h=Pe((w,b)=>{let{X:g,Y:y,Z:E}=w,k=w.is0();b==null&&(b=k?pl:r.inv(E));let A=c(g*b),_=c(y*b),U=r.mul(E,b);if(k)return{x:je,y:dt};if(U!==
dt)throw new Error("invZ was invalid");return{x:A,y:_}}),d=Pe(w=>{let{a:b,d:g}=s;if(w.is0())throw new Error("bad point: ZERO");let{X:y,Y:E,Z:k,T:A}=w,_=c(y*y),U=c(
E*E),B=c(k*k),T=c(B*B),L=c(_*b),I=c(B*c(L+U)),x=c(T+c(g*c(_*U)));if(I!==x)throw new Error("bad point: equation left != right (1)");let S=c(y*E),N=c(k*A);if(S!==
N)throw new Error("bad point: equation left != right (2)");return!0});class p{constructor(b,g,y,E){this.X=l("x",b),this.Y=l("y",g),this.Z=l("z",y,!0),this.T=l("\
t",E),Object.freeze(this)}static CURVE(){return s}static fromAffine(b){if(b instanceof p)throw new Error("extended point not allowed");let{x:g,y}=b||{};return l(
"x",g),l("y",y),new p(g,y,dt,c(g*y))}static fromBytes(b,g=!1){let y=r.BYTES,{a:E,d:k}=s;b=Mo(qe(b,y,"point")),sn(g,"zip215");let A=Mo(b),_=b[y-1];A[y-1]=_&-129;
let U=St(A),B=g?a:r.ORDER;pr("point.y",U,je,B);let T=c(U*U),L=c(T-dt),I=c(k*T-E),{isValid:x,value:S}=f(L,I);if(!x)throw new Error("bad point: invalid y coordina\
te");let N=(S&dt)===dt,q=(_&128)!==0;if(!g&&S===je&&q)throw new Error("bad point: x=0 and x_0=1");return q!==N&&(S=c(-S)),p.fromAffine({x:S,y:U})}static fromHex(b,g=!1){
return p.fromBytes(nt("point",b),g)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(b=8,g=!0){return m.createCache(this,b),g||this.
multiply(ds),this}assertValidity(){d(this)}equals(b){u(b);let{X:g,Y:y,Z:E}=this,{X:k,Y:A,Z:_}=b,U=c(g*_),B=c(k*E),T=c(y*_),L=c(A*E);return U===B&&T===L}is0(){return this.
equals(p.ZERO)}negate(){return new p(c(-this.X),this.Y,this.Z,c(-this.T))}double(){let{a:b}=s,{X:g,Y:y,Z:E}=this,k=c(g*g),A=c(y*y),_=c(ds*c(E*E)),U=c(b*k),B=g+y,
T=c(c(B*B)-k-A),L=U+A,I=L-_,x=U-A,S=c(T*I),N=c(L*x),q=c(T*x),V=c(I*L);return new p(S,N,V,q)}add(b){u(b);let{a:g,d:y}=s,{X:E,Y:k,Z:A,T:_}=this,{X:U,Y:B,Z:T,T:L}=b,
I=c(E*U),x=c(k*B),S=c(_*y*L),N=c(A*T),q=c((E+k)*(U+B)-I-x),V=N-S,O=N+S,R=c(x-g*I),C=c(q*V),K=c(O*R),F=c(q*R),pt=c(V*O);return new p(C,K,pt,F)}subtract(b){return this.
add(b.negate())}multiply(b){if(!o.isValidNot0(b))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:g,f:y}=m.cached(this,b,E=>Pt(p,E));return Pt(
p,[g,y])[0]}multiplyUnsafe(b,g=p.ZERO){if(!o.isValid(b))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return b===je?p.ZERO:this.is0()||b===dt?this:
m.unsafe(this,b,y=>Pt(p,y),g)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return m.unsafe(this,s.n).is0()}toAffine(b){return h(this,b)}clearCofactor(){
return i===dt?this:this.multiplyUnsafe(i)}toBytes(){let{x:b,y:g}=this.toAffine(),y=r.toBytes(g);return y[y.length-1]|=b&dt?128:0,y}toHex(){return H(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(b){
return Pt(p,b)}static msm(b,g){return wn(p,o,b,g)}_setWindowSize(b){this.precompute(b)}toRawBytes(){return this.toBytes()}}p.BASE=new p(s.Gx,s.Gy,dt,c(s.Gx*s.Gy)),
p.ZERO=new p(je,dt,dt,je),p.Fp=r,p.Fn=o;let m=new gn(p,o.BITS);return p.BASE.precompute(8),p}var Cr=class{constructor(t){this.ep=t}static fromBytes(t){bn()}static fromHex(t){
bn()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(t){return this.
ep.toAffine(t)}toHex(){return H(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(t){return this.assertSame(t),
this.init(this.ep.add(t.ep))}subtract(t){return this.assertSame(t),this.init(this.ep.subtract(t.ep))}multiply(t){return this.init(this.ep.multiply(t))}multiplyUnsafe(t){
return this.init(this.ep.multiplyUnsafe(t))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(t,n){return this.
init(this.ep.precompute(t,n))}toRawBytes(){return this.toBytes()}};function yl(e,t,n={}){if(typeof t!="function")throw new Error('"hash" function param is requi\
red');ge(n,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:r}=n,{BASE:o,Fp:s,Fn:i}=e,
a=n.randomBytes||Le,c=n.adjustScalarBytes||(B=>B),f=n.domain||((B,T,L)=>{if(sn(L,"phflag"),T.length||L)throw new Error("Contexts/pre-hash are not supported");return B});
function l(B){return i.create(St(B))}function u(B){let T=y.secretKey;B=nt("private key",B,T);let L=nt("hashed private key",t(B),2*T),I=c(L.slice(0,T)),x=L.slice(
T,2*T),S=l(I);return{head:I,prefix:x,scalar:S}}function h(B){let{head:T,prefix:L,scalar:I}=u(B),x=o.multiply(I),S=x.toBytes();return{head:T,prefix:L,scalar:I,point:x,
pointBytes:S}}function d(B){return h(B).pointBytes}function p(B=Uint8Array.of(),...T){let L=Q(...T);return l(t(f(L,nt("context",B),!!r)))}function m(B,T,L={}){B=
nt("message",B),r&&(B=r(B));let{prefix:I,scalar:x,pointBytes:S}=h(T),N=p(L.context,I,B),q=o.multiply(N).toBytes(),V=p(L.context,q,S,B),O=i.create(N+V*x);if(!i.isValid(
O))throw new Error("sign failed: invalid s");let R=Q(q,i.toBytes(O));return qe(R,y.signature,"result")}let w={zip215:!0};function b(B,T,L,I=w){let{context:x,zip215:S}=I,
N=y.signature;B=nt("signature",B,N),T=nt("message",T),L=nt("publicKey",L,y.publicKey),S!==void 0&&sn(S,"zip215"),r&&(T=r(T));let q=N/2,V=B.subarray(0,q),O=St(B.
subarray(q,N)),R,C,K;try{R=e.fromBytes(L,S),C=e.fromBytes(V,S),K=o.multiplyUnsafe(O)}catch{return!1}if(!S&&R.isSmallOrder())return!1;let F=p(x,C.toBytes(),R.toBytes(),
T);return C.add(R.multiplyUnsafe(F)).subtract(K).clearCofactor().is0()}let g=s.BYTES,y={secretKey:g,publicKey:g,signature:2*g,seed:g};function E(B=a(y.seed)){return qe(
B,y.seed,"seed")}function k(B){let T=U.randomSecretKey(B);return{secretKey:T,publicKey:d(T)}}function A(B){return ie(B)&&B.length===i.BYTES}function _(B,T){try{
return!!e.fromBytes(B,T)}catch{return!1}}let U={getExtendedPublicKey:h,randomSecretKey:E,isValidSecretKey:A,isValidPublicKey:_,toMontgomery(B){let{y:T}=e.fromBytes(
B),L=y.publicKey,I=L===32;if(!I&&L!==57)throw new Error("only defined for 25519 and 448");let x=I?s.div(dt+T,dt-T):s.div(T-dt,T+dt);return s.toBytes(x)},toMontgomerySecret(B){
let T=y.secretKey;qe(B,T);let L=t(B.subarray(0,T));return c(L).subarray(0,T)},randomPrivateKey:E,precompute(B=8,T=e.BASE){return T.precompute(B,!1)}};return Object.
freeze({keygen:k,getPublicKey:d,sign:m,verify:b,utils:U,Point:e,lengths:y})}function gl(e){let t={a:e.a,d:e.d,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},n=e.Fp,r=Tt(
t.n,e.nBitLength,!0),o={Fp:n,Fn:r,uvRatio:e.uvRatio},s={randomBytes:e.randomBytes,adjustScalarBytes:e.adjustScalarBytes,domain:e.domain,prehash:e.prehash,mapToCurve:e.
mapToCurve};return{CURVE:t,curveOpts:o,hash:e.hash,eddsaOpts:s}}function wl(e,t){let n=t.Point;return Object.assign({},t,{ExtendedPoint:n,CURVE:e,nBitLength:n.Fn.
BITS,nByteLength:n.Fn.BYTES})}function Sa(e){let{CURVE:t,curveOpts:n,hash:r,eddsaOpts:o}=gl(e),s=bl(t,n),i=yl(s,r,o);return wl(e,i)}var xl=BigInt(0),Se=BigInt(1),ka=BigInt(2),k0=BigInt(3),El=BigInt(5),Bl=BigInt(8),vn=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
Vn={p:vn,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Bl,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function vl(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),
s=vn,a=e*e%s*e%s,c=Xt(a,ka,s)*a%s,f=Xt(c,Se,s)*e%s,l=Xt(f,El,s)*f%s,u=Xt(l,t,s)*l%s,h=Xt(u,n,s)*u%s,d=Xt(h,r,s)*h%s,p=Xt(d,o,s)*d%s,m=Xt(p,o,s)*d%s,w=Xt(m,t,s)*
l%s;return{pow_p_5_8:Xt(w,ka,s)*e%s,b2:a}}function Sl(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}var ps=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function ys(e,t){let n=vn,r=et(t*t*t,n),o=et(r*r*t,n),s=vl(e*o).pow_p_5_8,i=et(e*r*s,n),a=et(t*i*i,n),c=i,f=et(i*ps,n),l=a===e,u=a===
et(-e,n),h=a===et(-e*ps,n);return l&&(i=c),(u||h)&&(i=f),xe(i,n)&&(i=et(-i,n)),{isValid:l||u,value:i}}var Ze=Tt(Vn.p,{isLE:!0}),kl=Tt(Vn.n,{isLE:!0}),Al={...Vn,
Fp:Ze,hash:on,adjustScalarBytes:Sl,uvRatio:ys},ft=Sa(Al);var ms=ps,Tl=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),Ol=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),_l=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),Il=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),Aa=e=>ys(Se,e),Nl=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),bs=e=>ft.Point.
Fp.create(St(e)&Nl);function Ta(e){let{d:t}=Vn,n=vn,r=b=>Ze.create(b),o=r(ms*e*e),s=r((o+Se)*_l),i=BigInt(-1),a=r((i-t*o)*r(o+t)),{isValid:c,value:f}=ys(s,a),l=r(
f*e);xe(l,n)||(l=r(-l)),c||(f=l),c||(i=o);let u=r(i*(o-Se)*Il-a),h=f*f,d=r((f+f)*a),p=r(u*Tl),m=r(Se-h),w=r(Se+h);return new ft.Point(r(d*w),r(m*p),r(p*w),r(d*m))}
function Ul(e){it(e,64);let t=bs(e.subarray(0,32)),n=Ta(t),r=bs(e.subarray(32,64)),o=Ta(r);return new ue(n.add(o))}var ue=class e extends Cr{constructor(t){super(
t)}static fromAffine(t){return new e(ft.Point.fromAffine(t))}assertSame(t){if(!(t instanceof e))throw new Error("RistrettoPoint expected")}init(t){return new e(
t)}static hashToCurve(t){return Ul(nt("ristrettoHash",t,64))}static fromBytes(t){it(t,32);let{a:n,d:r}=Vn,o=vn,s=E=>Ze.create(E),i=bs(t);if(!Z(Ze.toBytes(i),t)||
xe(i,o))throw new Error("invalid ristretto255 encoding 1");let a=s(i*i),c=s(Se+n*a),f=s(Se-n*a),l=s(c*c),u=s(f*f),h=s(n*r*l-u),{isValid:d,value:p}=Aa(s(h*u)),m=s(
p*f),w=s(p*m*h),b=s((i+i)*m);xe(b,o)&&(b=s(-b));let g=s(c*w),y=s(b*g);if(!d||xe(y,o)||g===xl)throw new Error("invalid ristretto255 encoding 2");return new e(new ft.
Point(b,g,Se,y))}static fromHex(t){return e.fromBytes(nt("ristrettoHex",t,32))}static msm(t,n){return wn(e,ft.Point.Fn,t,n)}toBytes(){let{X:t,Y:n,Z:r,T:o}=this.
ep,s=vn,i=w=>Ze.create(w),a=i(i(r+n)*i(r-n)),c=i(t*n),f=i(c*c),{value:l}=Aa(i(a*f)),u=i(l*a),h=i(l*c),d=i(u*h*o),p;if(xe(o*d,s)){let w=i(n*ms),b=i(t*ms);t=w,n=b,
p=i(u*Ol)}else p=h;xe(t*d,s)&&(n=i(-n));let m=i((r-n)*p);return xe(m,s)&&(m=i(-m)),Ze.toBytes(m)}equals(t){this.assertSame(t);let{X:n,Y:r}=this.ep,{X:o,Y:s}=t.ep,
i=f=>Ze.create(f),a=i(n*s)===i(r*o),c=i(r*s)===i(n*o);return a||c}is0(){return this.equals(e.ZERO)}};ue.BASE=new ue(ft.Point.BASE);ue.ZERO=new ue(ft.Point.ZERO);
ue.Fp=Ze;ue.Fn=kl;var Rl={Point:ue};var Oa=32,_a=M("\0\0\0\vssh-ed25519\0\0\0 "),Ia=Uint8Array.of(48,42,48,5,6,3,43,101,112,3,33,0),Ll=/^(---- BEGIN SSH2 PUBLIC KEY ----|-----BEGIN PUBLIC KEY-----)$/,
Cl=/^(---- END SSH2 PUBLIC KEY ----|-----END PUBLIC KEY-----)$/,Ml=/^(sk-)?(ssh-(ed25519|rsa|dss)|ecdsa-sha2-nistp\d{3})(-cert-v01)?(@openssh\.com)?$/,Dl=/^@|=|(^|,)(restrict|cert-authority|verify-required|no-touch-required|(no-)?(pty|user-rc|(agent|port|x11)-forwarding))(,|$)/i,
ql=/AAAA[A-Za-z0-9+/]{60}/,Ge='a public key like "ssh-ed25519 AAAA..."',Pl=e=>new TypeError(`this key has the type ${e}: writers have plain Ed25519 keys, not ce\
rtificates or keys on a security token`),Mr=(e,t)=>t?.length===e.length+Oa&&Z(t.subarray(0,e.length),e)?t.slice(e.length):null;function Hl(e){let t=e.split(/\s+/),
n=t.findIndex(o=>Ml.test(o));if(e.startsWith("SHA256:"))throw new TypeError(`this is a fingerprint, and not ${Ge}`);if(e.startsWith("{"))throw new TypeError(`th\
is is JSON, such as a JWK, and not ${Ge}`);if(e.startsWith("-----BEGIN "))throw new TypeError(`this is a certificate or another kind of PEM, and not ${Ge}`);if(n<
0)throw new TypeError(`this is not ${Ge}, or the content of a file with one`);if(ql.test(t.slice(n+2).join(" "))||(t[n+1]??"").includes("ssh-"))throw new TypeError(
"one line has several keys: give each a line of its own");if(t[n]!=="ssh-ed25519")throw Pl(t[n]);if(n>1||n===1&&Dl.test(t[0]))throw new TypeError("this line of \
authorized_keys or allowed_signers has options before the key, which a topic cannot enforce: remove them");let r=Mr(_a,le(t[n+1]??""));if(!r)throw new TypeError(
"this public key is damaged");return r}function $l(e){let t=e.filter((o,s)=>!o.includes(":")&&!e[s-1]?.endsWith("\\")),n=le(t.join("")),r=Mr(_a,n)??Mr(Ia,n);if(!r)
throw new TypeError("this public key of RFC 4716 or PEM is damaged, or is not an Ed25519 key");return r}function Dr(e){let t=Lt(e),n=Mr(Ia,t);if(n)return[n];if(t?.
length===Oa)throw new TypeError(`32 raw bytes could be a private key: pass ${Ge}, or its export as "spki"`);if(!t&&typeof e!="string")throw new TypeError(`this \
is not ${Ge}: pass the publicKey of a signer, or the export of a CryptoKey or KeyObject as "spki"`);let r=Qt(e,"the key");if($t(r)||t&&$t(Dt(t)))throw new TypeError(
`this is a private key, and not ${Ge}`);let o=[],s=null;for(let i of r.split(/[\r\n]+/).map(a=>a.trim()))s&&Cl.test(i)?(o.push($l(s)),s=null):s?s.push(i):Ll.test(
i)?s=[]:i!==""&&!i.startsWith("#")&&o.push(Hl(i));if(s)throw new TypeError("this public key of RFC 4716 or PEM lacks its last line");if(o.length===0)throw new TypeError(
`this is empty, and not ${Ge}`);return o}var Sn="ssh-ed25519",La="abad-entry",Ca="sha512",Na=`-----BEGIN SSH SIGNATURE-----
`,Ua=`-----END SSH SIGNATURE-----
`,Kl=32,Ra=64,Fl=255,jl=100,Zl=512,Kt=(...e)=>M(...e.flatMap(t=>{let n=M(t),r=new Uint8Array(4);return Ut(r).setUint32(0,n.length),[r,n]})),Ve=e=>`${Sn} ${Dt(Kt(
Sn,e))}`,kn="ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"+"A".repeat(43);function gs(e){let t=e.length===kn.length?le(e.slice(Sn.length+1))?.slice(-Kl):null;return t&&
Ve(t)===e?t:null}function Jt(e){let t=typeof e=="string"&&gs(e);if(t)return{text:e,bytes:t};let[n,...r]=Dr(e),o=Ve(n);if(r.some(s=>Ve(s)!==o))throw new TypeError(
"this has several keys, where one is needed");return{text:o,bytes:n}}function Gl(e){return j(arguments,1),"SHA256:"+Dt(G(Kt(Sn,Jt(e).bytes))).replace("=","")}var ke=e=>e.
length<=Fl&&e.split("/").every(t=>/^[a-z0-9._@:+-]+$/.test(t)&&t!=="."&&t!==".."),ze=e=>e?`owner ${e.owner}
`+[...e.writers,...e.anybody?["anybody"]:[]].map(t=>`writer ${t}
`).join(""):"",zn=({owner:e,writers:t,anybody:n})=>e!==kn&&t.length<=(n?0:jl),Vl=/^abad-entry\/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce [\w-]{1,64}\n(?:if-(count|version) (0|[1-9]\d{0,15})\n)?\n$/;
function Ma(e){let[,t,n,r,o="0"]=Vl.exec(e)??[];return!t||!Number.isSafeInteger(Number(o))?null:{cluster:t,topic:n,change:r==="version",ifCount:r==="count"?Number(
o):null}}function Da(e,t){let n=e.length<=Zl&&le(e.slice(Na.length,-Ua.length).replaceAll(`
`,""))?.slice(-Ra);if(!n||n.length!==Ra)return null;let r=M("SSHSIG\0\0\0",Kt(Kt(Sn,t),La,tt,Ca,Kt(Sn,n)));return e===Na+Dt(r).replace(/.{1,70}/g,`$&
`)+Ua?n:null}var ws=e=>M("SSHSIG",Kt(La,tt,Ca,on(e)));function qr(e,t,n){let{Point:r}=ft,o=n.subarray(0,32),s=St(n.subarray(32)),i=r.Fn.create(St(on(M(o,e,ws(t)))));
try{return r.BASE.multiplyUnsafe(s).subtract(r.fromBytes(e,!0).multiplyUnsafe(i)).subtract(r.fromBytes(o,!0)).isSmallOrder()}catch{return!1}}var Ye=32,xs=72,zl=16,Yl=0,Xl=1,Wl=80,Ql=88,Es=98,An=new Uint8Array(Ye);function Hr({topic:e,writer:t,changes:n}){let r=G(n?"c":t?"w":"e",t?Jt(t).bytes:An,e);return r.
set(G(e).subarray(0,3)),r}var $r=(e,t)=>M(t.digest,Jt(t.writer).bytes,...[t.block,t.index,t.time,t.number].map(fe),Uint8Array.of(t.change?1:0,e.length),e,ze(t.policy));
function Kr(e){let t=n=>e.length<Es?0:Number(Ut(e).getBigUint64(n));return{number:t(Ql),time:t(Wl)}}function qa(e){let t=new TextDecoder().decode(e.subarray(Es+
e[Es-1])).split(`
`).slice(0,-1),[n,...r]=t.map(s=>s.slice(s.indexOf(" ")+1)),o=r[0]==="anybody";return{owner:n,writers:o?[]:r,anybody:o}}function Fr(e,t,n){let r={count:0n,root:An},
o=0;for(let s=e;!Z(s,An);o++){let i=n[o];if(v(i&&Z(G(i),s),"list","the path does not lead from the signed root"),i[0]===Xl&&i.length===1+zl*Ye&&o<2*Ye){let c=1+
Ye*(o%2?t[o>>1]&15:t[o>>1]>>4);s=i.subarray(c,c+Ye);continue}v(i[0]===Yl&&i.length%xs===1,"list","a node of the map is malformed");let a=1;for(;a<i.length&&!Z(i.
subarray(a,a+Ye),t);)a+=xs;a<i.length&&(r={count:Ut(i).getBigUint64(a+Ye),root:i.subarray(a+Ye+8,a+xs)}),s=An}return v(o===n.length,"list","the path is too long"),
r}function jr(e,t,n,r){let o=t+n.length,s=new Map,i=0;function a(c,f){if(c===f)return An;let l=s.get(`${c} ${f}`);if(l)return l;if(f<=t||c>=o)l=r[i++]??An;else if(f-
c===1)l=Er(n[c-t]);else{let u=Pa(c,f);l=Dn(a(c,u),a(u,f))}return s.set(`${c} ${f}`,l),l}return v(Z(a(0,e.count),e.root)&&i===r.length,"range","the entries are n\
ot those of the signed list"),a}function Pa(e,t){let n=1;for(;2*n<t-e;)n*=2;return e+n}function Pr(e,t,n,r){if(t<=n||e>=r)return[[e,t]];if(e>=n&&t<=r)return[];let o=Pa(
e,t);return[...Pr(e,o,n,r),...Pr(o,t,n,r)]}var Ha=1e3,$a=32;function Zr(e){let t=e??kn;return v(typeof t=="string"&&gs(t),"encoding","a writer's key is malformed"),t}var Bs=e=>({owner:Zr(e.any("owner")),
writers:e.array("writers").map(Zr),anybody:e.flag("anybody")});function Jl(e){let t=new X(e??{});return{number:t.integer("number"),block:t.integer("block"),index:t.
integer("index"),time:t.integer("time"),writer:Zr(t.any("writer")),digest:t.hex("digest",$a),change:t.flag("change"),policy:t.any("policy")===null?null:Bs(t.object(
"policy")),pruned:t.flag("pruned"),header:t.string("header"),value:t.base64("value"),signature:t.string("signature")}}function Ae(e){let t=new X(e),n=t.array("e\
ntries");v(n.length<=Ha,"encoding",`the page has more than ${Ha} entries`);let r={cluster:H(t.hex("cluster",$a)),topic:t.string("topic"),writer:t.any("writer")===
null?null:Zr(t.any("writer")),changes:t.flag("changes"),height:t.integer("height"),count:t.integer("count"),offset:t.integer("offset"),entries:n.map(Jl),named:t.
string("key"),proof:t.base64("proof")};return v(ke(r.topic),"encoding","no topic can have this name"),v(!(r.changes&&r.writer),"encoding","the page is of two li\
sts"),r}var tu=Rt({header:$e,root:wt,certificate:ut,links:un},{links:[]}),hn=Rt({head:tu,nodes:Yt(ut),hashes:Yt(wt),before:ut},{nodes:[],hashes:[],before:tt}),eu={topic:String,
writer:String,changes:pe,since:Re,limit:Nt(bt(0)),offset:Nt(bt(0)),from:Nt(bt(0)),last:Nt(bt(1))},Ka=({from:e,since:t},{number:n,time:r})=>n<(e??0)||r<new Date(
t||0).getTime();function nu(e,t){let{policy:n}=t,r=`entry ${t.number}`;if(v(t.change||!n||t.number===1&&ze(n)===`owner ${t.writer}
`,"entry",`${r} cannot have set this policy`),t.pruned&&t.header===""&&t.value.length===0&&t.signature==="")return;let o=Jt(t.writer).bytes,s=Ma(t.header),i=Da(
t.signature,o),a=M(t.header,t.value);v(s&&i&&t.value.length>0&&t.writer!==kn,"entry",`${r} is malformed`),v(!t.pruned&&Z(G(o,a),t.digest),"entry",`${r}: its hea\
der, value, writer and digest do not fit together`),v(s.cluster===e.cluster&&s.topic===e.topic,"entry",`${r} is signed for another cluster or topic`),v(t.change===
s.change&&(!t.change||n&&zn(n)&&Z(t.value,M(ze(n)))),"entry",`${r} is not the change that is signed`),v(s.ifCount===null||s.ifCount+1===t.number,"entry",`${r} i\
s signed for another number`),v(qr(o,a,i),"entry",`${r}: the signature does not match the message and the writer's key`)}var Te=class{query;count=0;#t;#e;#n;constructor(t,n){
j(arguments,2);let{from:r,since:o,last:s,offset:i}=st({...n,since:n?.since||void 0},eu);if([r,o,s,i].filter(Boolean).length>1)throw new TypeError("from, since, \
last and offset each say where to begin, and cannot be combined");this.#t=t===null?null:ct(t),this.query={...n,...n.writer&&{writer:Jt(n.writer).text}}}check(t){
let n=Ae(t),r=this.#t&&kt(hn,n.proof,"encoding"),{cluster:o,topic:s,writer:i,changes:a,height:c,count:f,offset:l,entries:u}=n,h=l+u.length;this.#r(n);for(let p of u)
nu(n,p);let d=this.#t&&r&&this.#o(this.#t,n,r);return d&&(this.count=f),u.length>0&&([this.count,this.#e,this.#n]=[Math.max(this.count,h),u.at(-1),d?.root]),(u.
length>0||this.query.last)&&(this.query={topic:s,...i&&{writer:i},...a&&{changes:a},offset:h}),{cluster:o,topic:s,height:c,count:f,offset:l,end:h>=f,signed:d?.signed??
null,entries:u.map(({number:p,block:m,index:w,time:b,writer:g,digest:y,change:E,policy:k,pruned:A,value:_})=>({number:p,block:m,index:w,time:new Date(b),writer:g,
digest:H(y),change:E,policy:k,pruned:A,value:A?null:_}))}}#r({topic:t,writer:n,changes:r,count:o,offset:s,entries:i}){let a=this.query,c=!n&&!r;v(t===a.topic&&r===
!!a.changes&&n===(a.writer||null),"order","the page is of another topic or list"),v(o>=this.count,"order",`the list has shrunk from ${this.count} entries to ${o}`);
let f=s;a.last?f=o-Math.min(o,a.last):a.from&&c?f=Math.min(a.from-1,o):!a.from&&!a.since&&(f=Math.min(a.offset??0,o)),v(s===f&&i.length<=o-s&&(i.length>0||s===o),
"order",`the page has ${i.length} of ${o} entries after the first ${s}, and should begin after ${f}`),i.forEach((l,u)=>{let h=i[u-1]??this.#e;v((!c||l.number===
s+u+1)&&!Ka(a,l)&&(!n||l.writer===n)&&(r?l.policy:!l.change),"order",`entry ${l.number} does not belong at place ${s+u+1} of the list`),v(!h||h.block<l.block||h.
block===l.block&&h.index<l.index,"order",`entry ${l.number} is not after entry ${h?.number} in the log`)})}#o(t,n,{head:r,nodes:o,hashes:s,before:i}){let{count:a,
offset:c}=n,{header:f}=r,l=G(f.encoded),u=this.query;v(f.height===BigInt(n.height)&&H(f.cluster)===n.cluster,"block","the head is of another block or cluster th\
an the page");let h=Fr(r.root,Hr(n),o);v(h.count===BigInt(a),"range",`the list has ${h.count} entries, not ${a}`),v(c>0==i.length>0,"range","the record before t\
he entries is missing, or there can be none");let d=n.entries.map(w=>$r(n.topic,w)),p=jr({count:a,root:h.root},Math.max(c-1,0),c>0?[i,...d]:d,s);v(!this.#n||Z(this.#n,
p(0,c)),"range","the page continues other entries than those before it: has there been a forced restart?"),v(c===0||!(u.from||u.since)||Ka(u,Kr(i)),"range","the\
 page leaves out the entry before it");let{key:m}=Rr(t,r.links,{named:n.named,message:M("abad/topics/v1",l,r.root),certificate:r.certificate},"head");return{root:p(
0,c+d.length),signed:{era:Number(f.era),time:new Date(Number(f.time)),hash:H(l),key:m.hex}}}};var ru=0xe677d21fdbff,ou={from:bt(1),to:bt(1),since:Re,until:Re},Fa=e=>e?Math.max(1,Number(e)):0,Oe=class e{constructor({from:t,to:n,since:r,until:o}){this.from=
t,this.to=n,this.since=r,this.until=o}static of(t={}){let{from:n=0,to:r=0,since:o,until:s}=st(t,ou),i=new e({from:n,to:r,since:Fa(o),until:Fa(s)});if(i.#t)throw new TypeError(
i.#t);return i}static statedBy(t){let n=new X(new X(t).any("range")??{}),r=new e({from:n.integer("from"),to:n.integer("to"),since:n.integer("since"),until:n.integer(
"until")});return v(!r.#t,"encoding",r.#t),r}get#t(){let{from:t,to:n,since:r,until:o}=this;return Math.max(r,o)>ru?"a bound of the range is too large":t&&r||n&&
o?"a range begins with either from or since, and ends with either to or until":n&&n<t||o&&o<=r?"the range ends before it begins":""}get none(){return!(this.from||
this.to||this.since||this.until)}get range(){let{from:t,to:n,since:r,until:o}=this;return{...t&&{from:t},...n&&{to:n},...r&&{since:new Date(r)},...o&&{until:new Date(
o)}}}below({number:t,time:n}){return t<this.from||Number(n)<this.since}beyond({number:t,time:n,change:r}){return this.until>0&&Number(n)>=this.until||this.to>0&&
t+(r?1:0)>this.to}closedBy(t,n){return this.beyond(t)||!n&&this.to>0&&t.number===this.to}needEnded({count:t,signed:n}){v(t>=this.to,"complete",`the range has no\
t ended: the topic has only ${t} entries`),v(!(Number(n?.time)<this.until),"complete","the range has not ended: the last block is older than until, so entries b\
efore that time may follow")}};function ja(e){let t=e.length<24?[128+e.length]:[152,e.length];return e.length===0?M():M(Uint8Array.of(2,...t),...e.flatMap(n=>[Uint8Array.of(88,32),n]))}function su(e,t){
let n=Ae(e),{proof:r,count:o,offset:s}=n,{head:i,nodes:a,hashes:c,before:f}=kt(hn,r,"encoding"),l=Math.max(s-1,0),u=[...s>0?[f]:[],...n.entries.map(b=>$r(n.topic,
b))],h=jr({count:o,root:Fr(i.root,Hr(n),a).root},l,u,c),d=Pr(0,o,l,s+t).map(([b,g])=>h(b,g)),p=r.length-(s>0?(f.length<256?3:4)+f.length:0),m=p-ja(c).length,w=r[0]-
Math.sign(c.length)+Math.sign(d.length);return Dt(M(Uint8Array.of(w),r.subarray(1,m),ja(d),r.subarray(p)))}async function vs(e,t){let n=Oe.of(e),{from:r,since:o}=n.
range,s=[],i=0;for(let a of[!1,!0])for await(let{page:c,document:f}of t({changes:a,...r&&{from:r},...o&&{since:o}},i)){a||n.needEnded(c);let l={...f},u=c.entries.
findIndex(h=>n.closedBy(h,a))+1;if(delete l.range,s.push(l),i=c.height,u!==0){if([l.entries,l.proof]=[l.entries.slice(0,u),su(f,u)],n.beyond(c.entries[u-1])){let h=Object.
entries(l.entries[u-1]).filter(([d])=>!["header","value","signature"].includes(d));l.entries[u-1]={...Object.fromEntries(h),pruned:!0}}break}}return n.none||(s[0]=
{range:Object.fromEntries(Object.entries(n).filter(([,a])=>a>0)),...s[0]}),s}var Gr=class{pages=[];items=[];before=null;constructor(t,n){this.checker=new Te(t,n)}get last(){return this.pages[this.pages.length-1]}add(t,n){let r=this.checker.
check(t);this.items.length===0&&r.offset>0&&(this.before=kt(hn,n,"encoding").before),this.pages.push(r),this.items.push(...r.entries)}spans(t){let n=this.items.
at(-1),r=n&&t.closedBy(n,!!this.checker.query.changes);return(!this.before||t.below(Kr(this.before)))&&(this.last.end||r)}};function Za(e,t,n){let r=t.last;v(t.
spans(e),"complete","entries are left out at the beginning or the end"),e.needEnded(r),n&&(v(n.spans(e),"complete","changes of the policy are left out"),v(n.last.
height>=r.height&&(r.height===0||n.last.signed?.era===r.signed?.era),"complete","the changes of the policy are of an earlier block or another era than the entri\
es"))}function Ss(e,t,n){j(arguments,3),ct(e);let r=Oe.of(n),o=r,s=r,i,a;for(let g of Ba(t)){let y=Ae(g),E=Oe.statedBy(g);i?!a&&y.changes&&(!s.none||i.last.end)&&
(a=new Gr(e,{topic:i.last.topic,changes:!0,offset:s.none?0:y.offset})):([o,s]=[E,r.none?E:r],i=new Gr(e,{topic:y.topic,offset:y.offset})),(a??i).add(g,y.proof)}
v(i,"complete","it has no pages");let c=s.none&&!a&&i.pages.length===1&&i.items.length===1;v(c||a||o.none&&!r.none,"complete","it is not of a single entry, and \
lacks the changes of the policy"),o.none||Za(o,i,a),c||Za(s,i,a);let{cluster:f,topic:l,height:u,signed:h,count:d}=i.last,p=g=>!s.below(g)&&!s.beyond(g),m=i.items.
filter(p),w=a?.items.filter(g=>p(g)&&g.block<=u)??[],b=a?.items.findLast(g=>s.below(g))?.policy??(a?.before?qa(a.before):null);return{cluster:f,topic:l,height:u,
era:h?.era??0,signed:h,count:d,complete:s.none&&!c,range:s.none?null:s.range,entries:m,missing:m.filter(g=>g.pruned).length,changes:w,policy:w.at(-1)?.policy??b,
initialPolicy:b}}function _e(e,t,n,r,o){return e=e+t+o|0,r=yt(r^e,16),n=n+r|0,t=yt(t^n,12),{a:e,b:t,c:n,d:r}}function Ie(e,t,n,r,o){return e=e+t+o|0,r=yt(r^e,8),n=n+r|0,t=yt(t^n,
7),{a:e,b:t,c:n,d:r}}function Ga(e,t,n,r,o,s,i,a,c,f,l,u,h,d,p,m,w,b,g,y){let E=0;for(let k=0;k<r;k++)({a:o,b:c,c:h,d:w}=_e(o,c,h,w,n[t+e[E++]])),{a:o,b:c,c:h,d:w}=Ie(o,c,h,w,n[t+e[E++]]),
{a:s,b:f,c:d,d:b}=_e(s,f,d,b,n[t+e[E++]]),{a:s,b:f,c:d,d:b}=Ie(s,f,d,b,n[t+e[E++]]),{a:i,b:l,c:p,d:g}=_e(i,l,p,g,n[t+e[E++]]),{a:i,b:l,c:p,d:g}=Ie(i,l,p,g,n[t+e[E++]]),
{a,b:u,c:m,d:y}=_e(a,u,m,y,n[t+e[E++]]),{a,b:u,c:m,d:y}=Ie(a,u,m,y,n[t+e[E++]]),{a:o,b:f,c:p,d:y}=_e(o,f,p,y,n[t+e[E++]]),{a:o,b:f,c:p,d:y}=Ie(o,f,p,y,n[t+e[E++]]),
{a:s,b:l,c:m,d:w}=_e(s,l,m,w,n[t+e[E++]]),{a:s,b:l,c:m,d:w}=Ie(s,l,m,w,n[t+e[E++]]),{a:i,b:u,c:h,d:b}=_e(i,u,h,b,n[t+e[E++]]),{a:i,b:u,c:h,d:b}=Ie(i,u,h,b,n[t+e[E++]]),
{a,b:c,c:d,d:g}=_e(a,c,d,g,n[t+e[E++]]),{a,b:c,c:d,d:g}=Ie(a,c,d,g,n[t+e[E++]]);return{v0:o,v1:s,v2:i,v3:a,v4:c,v5:f,v6:l,v7:u,v8:h,v9:d,v10:p,v11:m,v12:w,v13:b,
v14:g,v15:y}}var Va=1024,za=64,Vr=32,Xa=8,iu=1,au=2,cu=4,fu=8,Wa=7,Yn=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
lu=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],zr=new Uint8Array(16*Wa);zr.forEach((e,t)=>zr[t]=t<16?t:zr[(t&-16)-16+lu[t&15]]);function Ya(e,t,n,r){let o=Yn.slice(),
s=new Uint32Array(16);for(let i=0;i<e.length;i+=za){let a=Math.min(za,e.length-i),c=(i===0?n:0)|(i+a===e.length?r:0);s.fill(0);for(let l=0;l<a;l++)s[l>>2]|=e[i+
l]<<8*(l&3);let f=Ga(zr,0,s,Wa,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],Yn[0],Yn[1],Yn[2],Yn[3],t,0,a,c);o.set([f.v0^f.v8,f.v1^f.v9,f.v2^f.v10,f.v3^f.v11,f.v4^f.
v12,f.v5^f.v13,f.v6^f.v14,f.v7^f.v15])}return new Uint8Array(Vr).map((i,a)=>o[a>>2]>>>8*(a&3))}var Tn=e=>e.length<Xa?0:Number(Ut(e).getBigUint64(0,!0));function Yr(e,t,n,r){
let o=new Uint8Array(r-n),s=Xa;function i(a,c,f,l){if(c<=n||a>=r)return!0;let u=c-a<=Va,h=e.subarray(s,s+=u?c-a:2*Vr);if(s>e.length)return!1;if(u)return o.set(h.
subarray(Math.max(n-a,0),r-a),Math.max(a-n,0)),Z(Ya(h,a/Va,iu,au|l),f);let d=a+2**(31-Math.clz32(c-a-1));return Z(Ya(h,0,cu,l),f)&&i(a,d,h.subarray(0,Vr),0)&&i(
d,c,h.subarray(Vr),0)}return i(0,Tn(e),t,fu)&&s===e.length?o:null}var Ne=16,As=16,Xr=4,ks=4,Qa=Ne+1+Xr,uu=8<<20;function Ts({digest:e,countSlice:t},n){let r=Tn(t);v(r>=As+Qa+ks&&r<=uu,n,"no batch has this size");let o=Yr(t,e,r-
ks,r);v(o,n,"the count slice does not match the batch's digest");let s=Ut(o).getUint32(0);return v(As+Qa*s+ks<=r,n,"the batch is too small for its count"),s}function Ja(e){
let{digest:t,record:n,endsSlice:r,recordSlice:o}=e,s=Ts(e,"record"),i=Tn(e.countSlice);v(n<s,"record","the batch has no such record"),v(Tn(r)===i&&Tn(o)===i,"re\
cord","the slices name different sizes");let a=i-Xr*(s-n),c=Yr(r,t,a-(n===0?1:2)*Xr,a);v(c,"record","the ends slice does not match the batch's digest");let f=n===
0?As:Ut(c).getUint32(0),l=Ut(c).getUint32(c.length-Xr);v(f===e.begin,"record","the record begins elsewhere"),v(f+Ne<l&&l<=i,"record","the record's bounds are im\
possible");let u=Yr(o,t,f,l);return v(u,"record","the record slice does not match the batch's digest"),u}var hu=4096,Os=4,_s=Yt($e,hu),ec=Rt({headers:_s,certificate:ut,links:un},{headers:[],links:[]});function tc(e,t,n,{headers:r,certificate:o,links:s}){let i=n;for(let a of r)
v(Z(a.previous,G(i.encoded)),"headers","a header does not follow the one before it"),i=a;return{...Rr(e,s,{named:t,message:wr(i),certificate:o},"block"),signed:Number(
i.height)}}function nc(e,t,n,r,o){try{return tc(e,t,n,r)}catch(s){if(!o||!(s instanceof ot))throw s;try{return tc(e,"",n,o)}catch(i){throw i instanceof ot?s:i}}}var du=Rt({digest:wt,countSlice:ut,skip:ut},{skip:tt}),pu=Rt({batches:Yt(du,gr),clock:He,horizon:He},{clock:0n,horizon:0n}),Is=(e,t)=>((e[t>>>3]??0)>>(t&7)&1)===
1;function oc(e,t){let n=0;for(let r=0;r<t;r++)Is(e,r)&&n++;return n}function mu(e){let t=Ts(e,"index"),{skip:n}=e;v(n.length===0||n.length===Math.ceil(t/8),"in\
dex","a batch's skip has the wrong size");let r=t-oc(n,8*n.length);return v(r>=0,"index","a batch skips more records than it has"),r}var rc=e=>e.reduce((t,n)=>t+
n,0);function sc(e,t){let{batches:n,clock:r,horizon:o}=kt(pu,t,"index"),s=n.map(xr);r&&s.push(G("clock",fe(r))),o&&s.push(G("horizon",fe(o))),v(s.length===e.leaves&&
Z(br(s),e.header.root),"index","the batches are not those of the block");let i=n.map(mu),a=n[e.place];return v(BigInt(rc(i))===e.header.values,"index","the batc\
hes do not add up to the block's values"),v(a&&Z(a.digest,e.digest)&&Z(a.skip,e.skip),"index","the value's batch is not at its place"),rc(i.slice(0,e.place))+e.
record-oc(e.skip,e.record)}function ic(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function bu(e){if(typeof e!="boolean")throw new Error(`b\
oolean expected, not ${e}`)}function Et(e,...t){if(!ic(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("Uint8Array expected of length "+t+", \
got length="+e.length)}function Xn(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function Ns(e,t){Et(e);let n=t.outputLen;if(e.length<n)throw new Error("digestInto() expects output buffer of length at least "+n)}function ac(e){return new Uint8Array(
e.buffer,e.byteOffset,e.byteLength)}function te(e){return new Uint32Array(e.buffer,e.byteOffset,Math.floor(e.byteLength/4))}function ee(...e){for(let t=0;t<e.length;t++)
e[t].fill(0)}function On(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}var yu=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function gu(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function _n(e){if(typeof e=="string")e=gu(e);else if(ic(e))e=dn(e);else throw new Error("Uint8Array expected, got "+typeof e);return e}function cc(e,t){if(e.length!==t.length)return!1;let n=0;for(let r=0;r<e.length;r++)n|=e[r]^t[r];return n===0}var fc=(e,t)=>{function n(r,...o){if(Et(r),!yu)throw new Error("Non little-endian hardware is not yet supported");if(e.nonceLength!==void 0){let l=o[0];if(!l)throw new Error(
"nonce / iv required");e.varSizeNonce?Et(l):Et(l,e.nonceLength)}let s=e.tagLength;s&&o[1]!==void 0&&Et(o[1]);let i=t(r,...o),a=(l,u)=>{if(u!==void 0){if(l!==2)throw new Error(
"cipher output not supported");Et(u)}},c=!1;return{encrypt(l,u){if(c)throw new Error("cannot encrypt() twice with same key + nonce");return c=!0,Et(l),a(i.encrypt.
length,u),i.encrypt(l,u)},decrypt(l,u){if(Et(l),s&&l.length<s)throw new Error("invalid ciphertext length: smaller than tagLength="+s);return a(i.decrypt.length,
u),i.decrypt(l,u)}}}return Object.assign(n,e),n};function lc(e,t,n=!0){if(t===void 0)return new Uint8Array(e);if(t.length!==e)throw new Error("invalid output le\
ngth, expected "+e+", got: "+t.length);if(n&&!Wn(t))throw new Error("invalid output, must be aligned");return t}function Wr(e,t,n,r){if(typeof e.setBigUint64=="\
function")return e.setBigUint64(t,n,r);let o=BigInt(32),s=BigInt(4294967295),i=Number(n>>o&s),a=Number(n&s),c=r?4:0,f=r?0:4;e.setUint32(t+c,i,r),e.setUint32(t+f,
a,r)}function uc(e,t,n){bu(n);let r=new Uint8Array(16),o=On(r);return Wr(o,0,BigInt(t),n),Wr(o,8,BigInt(e),n),r}function Wn(e){return e.byteOffset%4===0}function dn(e){
return Uint8Array.from(e)}var Ue=16,Rs=new Uint8Array(16),he=te(Rs),wu=225,xu=(e,t,n,r)=>{let o=r&1;return{s3:n<<31|r>>>1,s2:t<<31|n>>>1,s1:e<<31|t>>>1,s0:e>>>1^wu<<24&-(o&1)}},Ft=e=>(e>>>
0&255)<<24|(e>>>8&255)<<16|(e>>>16&255)<<8|e>>>24&255|0;function Eu(e){e.reverse();let t=e[15]&1,n=0;for(let r=0;r<e.length;r++){let o=e[r];e[r]=o>>>1|n,n=(o&1)<<
7}return e[0]^=-t&225,e}var Bu=e=>e>64*1024?8:e>1024?4:2,Qr=class{constructor(t,n){this.blockLen=Ue,this.outputLen=Ue,this.s0=0,this.s1=0,this.s2=0,this.s3=0,this.
finished=!1,t=_n(t),Et(t,16);let r=On(t),o=r.getUint32(0,!1),s=r.getUint32(4,!1),i=r.getUint32(8,!1),a=r.getUint32(12,!1),c=[];for(let p=0;p<128;p++)c.push({s0:Ft(
o),s1:Ft(s),s2:Ft(i),s3:Ft(a)}),{s0:o,s1:s,s2:i,s3:a}=xu(o,s,i,a);let f=Bu(n||1024);if(![1,2,4,8].includes(f))throw new Error("ghash: invalid window size, expec\
ted 2, 4 or 8");this.W=f;let u=128/f,h=this.windowSize=2**f,d=[];for(let p=0;p<u;p++)for(let m=0;m<h;m++){let w=0,b=0,g=0,y=0;for(let E=0;E<f;E++){if(!(m>>>f-E-
1&1))continue;let{s0:A,s1:_,s2:U,s3:B}=c[f*p+E];w^=A,b^=_,g^=U,y^=B}d.push({s0:w,s1:b,s2:g,s3:y})}this.t=d}_updateBlock(t,n,r,o){t^=this.s0,n^=this.s1,r^=this.s2,
o^=this.s3;let{W:s,t:i,windowSize:a}=this,c=0,f=0,l=0,u=0,h=(1<<s)-1,d=0;for(let p of[t,n,r,o])for(let m=0;m<4;m++){let w=p>>>8*m&255;for(let b=8/s-1;b>=0;b--){
let g=w>>>s*b&h,{s0:y,s1:E,s2:k,s3:A}=i[d*a+g];c^=y,f^=E,l^=k,u^=A,d+=1}}this.s0=c,this.s1=f,this.s2=l,this.s3=u}update(t){Xn(this),t=_n(t),Et(t);let n=te(t),r=Math.
floor(t.length/Ue),o=t.length%Ue;for(let s=0;s<r;s++)this._updateBlock(n[s*4+0],n[s*4+1],n[s*4+2],n[s*4+3]);return o&&(Rs.set(t.subarray(r*Ue)),this._updateBlock(
he[0],he[1],he[2],he[3]),ee(he)),this}destroy(){let{t}=this;for(let n of t)n.s0=0,n.s1=0,n.s2=0,n.s3=0}digestInto(t){Xn(this),Ns(t,this),this.finished=!0;let{s0:n,
s1:r,s2:o,s3:s}=this,i=te(t);return i[0]=n,i[1]=r,i[2]=o,i[3]=s,t}digest(){let t=new Uint8Array(Ue);return this.digestInto(t),this.destroy(),t}},Us=class extends Qr{constructor(t,n){
t=_n(t),Et(t);let r=Eu(dn(t));super(r,n),ee(r)}update(t){t=_n(t),Xn(this);let n=te(t),r=t.length%Ue,o=Math.floor(t.length/Ue);for(let s=0;s<o;s++)this._updateBlock(
Ft(n[s*4+3]),Ft(n[s*4+2]),Ft(n[s*4+1]),Ft(n[s*4+0]));return r&&(Rs.set(t.subarray(o*Ue)),this._updateBlock(Ft(he[3]),Ft(he[2]),Ft(he[1]),Ft(he[0])),ee(he)),this}digestInto(t){
Xn(this),Ns(t,this),this.finished=!0;let{s0:n,s1:r,s2:o,s3:s}=this,i=te(t);return i[0]=n,i[1]=r,i[2]=o,i[3]=s,t.reverse()}};function hc(e){let t=(r,o)=>e(o,r.length).
update(_n(r)).digest(),n=e(new Uint8Array(16),0);return t.outputLen=n.outputLen,t.blockLen=n.blockLen,t.create=(r,o)=>e(r,o),t}var Ls=hc((e,t)=>new Qr(e,t)),vu=hc(
(e,t)=>new Us(e,t));var Ms=16,Su=4,Jr=new Uint8Array(Ms),ku=283;function Ds(e){return e<<1^ku&-(e>>7)}function dc(e,t){let n=0;for(;t>0;t>>=1)n^=e&-(t&1),e=Ds(e);return n}var Au=(()=>{
let e=new Uint8Array(256);for(let n=0,r=1;n<256;n++,r^=Ds(r))e[n]=r;let t=new Uint8Array(256);t[0]=99;for(let n=0;n<255;n++){let r=e[255-n];r|=r<<8,t[e[n]]=(r^r>>
4^r>>5^r>>6^r>>7^99)&255}return ee(e),t})();var Tu=e=>e<<24|e>>>8,Cs=e=>e<<8|e>>>24;function Ou(e,t){if(e.length!==256)throw new Error("Wrong sbox length");let n=new Uint32Array(256).map((f,l)=>t(e[l])),r=n.map(Cs),o=r.map(Cs),s=o.map(Cs),i=new Uint32Array(
256*256),a=new Uint32Array(256*256),c=new Uint16Array(256*256);for(let f=0;f<256;f++)for(let l=0;l<256;l++){let u=f*256+l;i[u]=n[f]^r[l],a[u]=o[f]^s[l],c[u]=e[f]<<
8|e[l]}return{sbox:e,sbox2:c,T0:n,T1:r,T2:o,T3:s,T01:i,T23:a}}var mc=Ou(Au,e=>dc(e,3)<<24|e<<16|e<<8|dc(e,2));var _u=(()=>{let e=new Uint8Array(16);for(let t=0,n=1;t<16;t++,n=Ds(n))e[t]=n;return e})();function Iu(e){Et(e);let t=e.length;if(![16,24,32].includes(t))throw new Error(
"aes: invalid key size, should be 16, 24 or 32, got "+t);let{sbox2:n}=mc,r=[];Wn(e)||r.push(e=dn(e));let o=te(e),s=o.length,i=c=>Qn(n,c,c,c,c),a=new Uint32Array(
t+28);a.set(o);for(let c=s;c<a.length;c++){let f=a[c-1];c%s===0?f=i(Tu(f))^_u[c/s-1]:s>6&&c%s===4&&(f=i(f)),a[c]=a[c-s]^f}return ee(...r),a}function to(e,t,n,r,o,s){return e[n<<8&65280|r>>>8&255]^t[o>>>8&65280|s>>>24&255]}function Qn(e,t,n,r,o){return e[t&255|n&65280]|e[r>>>16&255|o>>>16&65280]<<16}
function pc(e,t,n,r,o){let{sbox2:s,T01:i,T23:a}=mc,c=0;t^=e[c++],n^=e[c++],r^=e[c++],o^=e[c++];let f=e.length/4-2;for(let p=0;p<f;p++){let m=e[c++]^to(i,a,t,n,r,
o),w=e[c++]^to(i,a,n,r,o,t),b=e[c++]^to(i,a,r,o,t,n),g=e[c++]^to(i,a,o,t,n,r);t=m,n=w,r=b,o=g}let l=e[c++]^Qn(s,t,n,r,o),u=e[c++]^Qn(s,n,r,o,t),h=e[c++]^Qn(s,r,
o,t,n),d=e[c++]^Qn(s,o,t,n,r);return{s0:l,s1:u,s2:h,s3:d}}function eo(e,t,n,r,o){Et(n,Ms),Et(r),o=lc(r.length,o);let s=n,i=te(s),a=On(s),c=te(r),f=te(o),l=t?0:12,u=r.length,h=a.getUint32(l,t),{s0:d,s1:p,s2:m,s3:w}=pc(e,
i[0],i[1],i[2],i[3]);for(let g=0;g+4<=c.length;g+=4)f[g+0]=c[g+0]^d,f[g+1]=c[g+1]^p,f[g+2]=c[g+2]^m,f[g+3]=c[g+3]^w,h=h+1>>>0,a.setUint32(l,h,t),{s0:d,s1:p,s2:m,
s3:w}=pc(e,i[0],i[1],i[2],i[3]);let b=Ms*Math.floor(c.length/Su);if(b<u){let g=new Uint32Array([d,p,m,w]),y=ac(g);for(let E=b,k=0;E<u;E++,k++)o[E]=r[E]^y[k];ee(
g)}return o}function Nu(e,t,n,r,o){let s=o?o.length:0,i=e.create(n,r.length+s);o&&i.update(o);let a=uc(8*r.length,8*s,t);i.update(r),i.update(a);let c=i.digest();return ee(
a),c}var bc=fc({blockSize:16,nonceLength:12,tagLength:16,varSizeNonce:!0},function(t,n,r){if(n.length<8)throw new Error("aes/gcm: invalid nonce length");let o=16;
function s(a,c,f){let l=Nu(Ls,!1,a,f,r);for(let u=0;u<c.length;u++)l[u]^=c[u];return l}function i(){let a=Iu(t),c=Jr.slice(),f=Jr.slice();if(eo(a,!1,f,f,c),n.length===
12)f.set(n);else{let u=Jr.slice(),h=On(u);Wr(h,8,BigInt(n.length*8),!1);let d=Ls.create(c).update(n).update(u);d.digestInto(f),d.destroy()}let l=eo(a,!1,f,Jr);return{
xk:a,authKey:c,counter:f,tagMask:l}}return{encrypt(a){let{xk:c,authKey:f,counter:l,tagMask:u}=i(),h=new Uint8Array(a.length+o),d=[c,f,l,u];Wn(a)||d.push(a=dn(a)),
eo(c,!1,l,a,h.subarray(0,a.length));let p=s(f,u,h.subarray(0,h.length-o));return d.push(p),h.set(p,a.length),ee(...d),h},decrypt(a){let{xk:c,authKey:f,counter:l,
tagMask:u}=i(),h=[c,f,u,l];Wn(a)||h.push(a=dn(a));let d=a.subarray(0,-o),p=a.subarray(-o),m=s(f,u,d);if(h.push(m),!cc(m,p))throw new Error("aes/gcm: invalid gha\
sh tag");let w=eo(c,!1,l,d);return ee(...h),w}}});var no="abad/sealed/v1",qs="abad/envelope/v1",Ps=8,Uu=32,Hs=96,Ru=16,Lu=64,yc=64,gc=128,Cu={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},jt=class extends Error{name="Shut";constructor(t){super(Cu[t]),this.reason=t}},ro=e=>G(e.bytes).subarray(
0,Ps),wc=e=>Math.max(yc,2**(32-Math.clz32(e))),xc=e=>M("abad/opened/v1",e),Ec=(e,t,n,r)=>bc(G("abad/kem/v1",e.subarray(-Hs),ls(Wt.pairing(t,n))),new Uint8Array(
12),M(e,r));function Bc(e,t,n,r,o){let s=Nr(),i=M(o),a=new Uint8Array(wc(i.length));return a.set(i),a[i.length]=gc,e=M(e,us(Wt.G2.Point.BASE,s).toBytes(!0)),M(e,
Ec(e,us(Ir(n),s),t.point,r).encrypt(a))}function vc(e,t,n){let r=e.length-n-Hs-Ru;if(!Z(e.subarray(0,t.length),M(t))||r<yc||r!==wc(r-1))throw new jt("malformed")}
function Sc(e,t,n,r){let o=M(e.subarray(0,t+Hs)),s=fs(o.subarray(t)),i=cs(n);if(!s||!i)throw new jt("garbled");let a;try{a=Ec(o,i,s,r).decrypt(e.subarray(o.length))}catch{
throw new jt("garbled")}let c=a.findLastIndex(f=>f!==0);if(a[c]!==gc)throw new jt("garbled");return a.slice(0,c)}function Mu(e,t,n){let{Point:r}=ft,o=n.subarray(
0,32),s=r.Fn.create(St(on(M(o,e,t))));try{return Z(r.BASE.multiplyUnsafe(St(n.subarray(32))).subtract(r.fromBytes(M(e),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function Jn(e){let t=no.length+Ps,n=t+Ne,r=n+Uu,o=e.subarray(0,-Lu);vc(o,no,r);let s=o.subarray(n,r);if(!Mu(s,o,e.subarray(o.length)))throw new jt("fo\
rged");return{keyID:o.subarray(no.length,t),id:o.subarray(t,n),message:xc(s),open:i=>Sc(o,r,i,tt)}}function Du(e,t,n){j(arguments,3);let r=ct(e),o=zt(t);if(o?.length!==
Ne)throw new TypeError("an id has 32 hexadecimal digits");let s=ft.utils.randomSecretKey(),i=ft.getPublicKey(s),a=Bc(M(no,ro(r),o,i),r,xc(i),tt,n);return M(a,ft.
sign(a,s))}var qu=(e,t)=>Jn(e).open(zt(t)??tt);function Pu(e,t,n,r){j(arguments,4);let o=ct(e);return Bc(M(qs,ro(o)),o,Gn(t),n,r)}function Hu(e,t,n){j(arguments,
3);let r=qs.length+Ps;return vc(e,qs,r),Sc(e,r,zt(t)??tt,n)}var $u=(e,t,n)=>ct(e).signed(Gn(t),zt(n)??tt);function Ku(e,t){let{bytes:n,point:r}=ct(e),o=Gn(t);return{
key:n.slice(),message:o,pairing:Wt.pairing(Ir(o),r)}}var tr=mr(32),Fu=Rt({header:$e,certificate:ut,digest:wt,place:tr,leaves:tr,path:Yt(wt),record:tr,begin:tr,countSlice:ut,endsSlice:ut,recordSlice:ut,skip:ut,links:un,
headers:_s,format:tr},{path:[],skip:tt,links:[],headers:[],format:0});function kc(e,t){let n=t.integer("block"),r=t.integer("index"),o=t.hex("id",Ne),s=t.base64(
"value"),i=t.string("key"),a=t.base64("index_proof"),c=kt(Fu,t.base64("proof"),"encoding"),{header:f}=c;v(c.format===(c.headers.length>0?Os:0),"encoding",c.format>
Os?Ho:"the wrong format");let l=t.base64("endorsement"),u=l.length>0?kt(ec,l,"encoding"):null;v(f.height===BigInt(n),"block","the proof is of another block"),v(
c.place<c.leaves&&c.leaves<=gr,"batch","no block has such a place");let h=yr(xr(c),c.place,c.leaves,c.path);v(h&&Z(h,f.root),"batch","the path does not lead to \
the block's root"),v(!Is(c.skip,c.record),"taken","the block has skipped this record");let d=Ja(c);v(Z(d.subarray(0,Ne),o)&&Z(d.subarray(Ne),s),"value","the pro\
of is of another id or value");let p=a.length>0;v(r<f.values,"index","the block has fewer values"),v(!p||sc(c,a)===r,"index","the value has another index");let{
key:m,earlier:w,signed:b}=nc(e,i,f,c,u);return{proved:{block:n,index:r,indexProved:p,id:H(o),value:s,time:new Date(Number(f.time)),hash:H(G(f.encoded)),key:m.hex,
signed:b},keyOfEra:w.find(({era:y})=>y>=f.era)?.key??m}}function $s(e,t){return j(arguments,2),kc(ct(e),new X(ve(t))).proved}function ju(e,t){j(arguments,2);let n=ct(
e),r=new X(ve(t)),o=r.hex("opening"),{proved:s,keyOfEra:i}=kc(n,r);try{let a=Jn(s.value);return v(H(a.id)===s.id,"opening","the value is sealed for another id"),
Z(a.keyID,ro(i))?(v(i.signed(a.message,o),"opening","the opening is not the cluster's signature for this value"),{...s,text:a.open(o)}):{...s,text:null}}catch(a){
throw a instanceof jt?new ot("opening","the value does not open: "+a.message):a}}function Zu(e,t){let n=e.slice(0,t).split(/\r?\n/);return[n.length,n.pop().length+1]}function Gu(e,t,n){let r=e.split(/\r?\n/),o="",s=(Math.log10(t+1)|0)+1;for(let i=t-
1;i<=t+1;i++){let a=r[i-1];a&&(o+=i.toString().padEnd(s," "),o+=":  ",o+=a,o+=`
`,i===t&&(o+=" ".repeat(s+n+2),o+=`^
`))}return o}var P=class e extends Error{line;column;codeblock;constructor(t,n){let[r,o]=Zu(n.toml,n.ptr),s=Gu(n.toml,r,o);super(`Invalid TOML document: ${t}

${s}`,n),this.line=r,this.column=o,this.codeblock=s}static x(t,n,r){throw new e(t,{toml:n.s,ptr:r??n.p})}};function oo(e){let t=e.p,n=e.s.charCodeAt(e.p++),r=n,o=n===39,s=n===e.s.charCodeAt(e.p)&&n===e.s.charCodeAt(e.p+1);s&&((n=e.s.charCodeAt(e.p+=2))===10?e.p++:n===
13&&e.s.charCodeAt(e.p+1)===10&&(e.p+=2));let i="",a=e.p,c=0;for(;e.p<e.s.length;e.p++)if(n=e.s.charCodeAt(e.p),s&&(n===10||n===13&&e.s.charCodeAt(e.p+1)===10))
c=c&&3;else if(n<32&&n!==9||n===127)P.x("control characters are not allowed in strings",e);else if((!c||c===3)&&n===r&&(!s||e.s.charCodeAt(e.p+1)===r&&e.s.charCodeAt(
e.p+2)===r)){if(s&&(e.s.charCodeAt(e.p+3)===r&&e.p++,e.s.charCodeAt(e.p+3)===r&&e.p++),!c){let f=e.s.slice(a,e.p);i=i?i+f:f}return e.p+=s?3:1,i}else if(!c)!o&&n===
92&&(i+=e.s.slice(a,a=e.p),c=1);else if(c===1)if(n===120||n===117||n===85){let f=e.p++-1,l=0,u=n===120?2:n===117?4:8;for(let h=0;h<u;h++,e.p++){let d=e.s.charCodeAt(
e.p),p=d>=48&&d<=57?d-48:d>=65&&d<=70?d-65+10:d>=97&&d<=102?d-97+10:-1;p<0&&P.x("invalid non-hex character in unicode escape",e),l=l<<4|p}(l<0||l>1114111||l>=55296&&
l<=57343)&&P.x("invalid unicode escape",e,f),i+=String.fromCodePoint(l),a=e.p--,c=0}else s&&(n===32||n===9)?c=2:(n===98?i+="\b":n===116?i+="	":n===110?i+=`
`:n===102?i+="\f":n===114?i+="\r":n===101?i+="\x1B":n===34?i+='"':n===92?i+="\\":P.x("unrecognised escape sequence",e),a=e.p+1,c=0);else n!==32&&n!==9&&(c===2&&
P.x("invalid escape: only line-ending whitespace may be escaped",e,a),c=!o&&n===92?1:0,a=e.p);P.x("unfinished string",e,t)}var Vu=/^(\d{4}-\d{2}-\d{2})?[Tt ]?(?:(\d{2}):\d{2}(?::\d{2}(?:\.\d+)?)?)?(Z|z|[-+]\d{2}:\d{2})?$/i,er=class e extends Date{#t=!1;#e=!1;#n=null;constructor(t,n,r){
let o=!0,s=!0,i="Z",a;if(typeof t=="string")if(n)t:{if(n<3){if(+t.slice(11,13)>23){t="";break t}n===2?(i=null,t+="Z"):(a=t.charCodeAt(t.length-1))!==90&&a!==122&&
(i=t.slice(t.length-6)),r&&(t=t.slice(0,10)+"T"+t.slice(11))}else n===4&&(t=+t.slice(0,2)>23?"":`0000-01-01T${t}Z`);o=n!==4,s=n!==3}else{let c=t.match(Vu);c?(c[1]||
(o=!1,t=`0000-01-01T${t}`),s=!!c[2],s&&t[10]===" "&&(t=t.replace(" ","T")),c[2]&&+c[2]>23?t="":(i=c[3]||null,!i&&s&&(t+="Z"))):t=""}super(t),isNaN(this.getTime())||
(this.#t=o,this.#e=s,this.#n=i)}isDateTime(){return this.#t&&this.#e}isLocal(){return!this.#t||!this.#e||!this.#n}isDate(){return this.#t&&!this.#e}isTime(){return this.#e&&
!this.#t}isValid(){return this.#t||this.#e}toISOString(){let t=super.toISOString();if(this.isDate())return t.slice(0,10);if(this.isTime())return t.slice(11,23);
if(this.#n===null)return t.slice(0,-1);if(this.#n==="Z"||this.#n==="z")return t;let n=+this.#n.slice(1,3)*60+ +this.#n.slice(4,6);return n=this.#n[0]==="-"?n:-n,
new Date(this.getTime()-n*6e4).toISOString().slice(0,-1)+this.#n}static wrapAsOffsetDateTime(t,n="Z"){let r=new e(t);return r.#n=n,r}static wrapAsLocalDateTime(t){
let n=new e(t);return n.#n=null,n}static wrapAsLocalDate(t){let n=new e(t);return n.#e=!1,n.#n=null,n}static wrapAsLocalTime(t){let n=new e(t);return n.#t=!1,n.#n=
null,n}};function Ct(e,t=10){return t===16?e>47&&e<58||e>64&&e<71||e>96&&e<103:e>47&&e<48+t}function Fs(e,t){return e===32||e===9||e===10||e===13||t&&(e===t||e===44)||e===
35}function rr(e,t){let n=e.p,r=e.s.charCodeAt(e.p);if(r===91||r===123){e.d--||P.x("document contains excessively nested structures. aborting.",e);let o=r===91?
Oc(e):Tc(e);return e.d++,o}return r===34||r===39?oo(e):r===116?((e.s.charCodeAt(++e.p)!==114||e.s.charCodeAt(++e.p)!==117||e.s.charCodeAt(++e.p)!==101)&&P.x("in\
valid value",e,n),e.p++,!0):r===102?((e.s.charCodeAt(++e.p)!==97||e.s.charCodeAt(++e.p)!==108||e.s.charCodeAt(++e.p)!==115||e.s.charCodeAt(++e.p)!==101)&&P.x("i\
nvalid value",e,n),e.p++,!1):r===43||r===45?so(e,e.p,e.s.charCodeAt(++e.p),44-r,t):e.s.charCodeAt(e.p+4)===45&&e.s.charCodeAt(e.p+7)===45?zu(e,r,t):e.s.charCodeAt(
e.p+2)===58?Yu(e,r,t):so(e,e.p,r,0,t)}function so(e,t,n,r,o){let s=n,i=0,a=!1;if(s===105)return(e.s.charCodeAt(++e.p)!==110||e.s.charCodeAt(++e.p)!==102)&&P.x("\
invalid value",e,t),e.p++,(r||1)/0;if(s===110)return(e.s.charCodeAt(++e.p)!==97||e.s.charCodeAt(++e.p)!==110)&&P.x("invalid value",e,t),e.p++,NaN;if(s===48){if(++e.
p>=e.s.length||Fs(s=e.s.charCodeAt(e.p),o))return e.bi===!0?0n:0;if(!r){if(s===120)return Ks(e,t,16,o);if(s===98)return Ks(e,t,2,o);if(s===111)return Ks(e,t,8,o)}
s===46?i=2:s===101||s===69?i=4:P.x("illegal leading zero",e,t)}else Ct(s)||P.x("invalid value",e,t);for(;++e.p<e.s.length&&(s=e.s.charCodeAt(e.p),!Fs(s,o));)i||
(i=1),s===95?(i&1||P.x("illegal underscore",e),i+=11,a=!0):i===1&&s===46?i=2:(i===1||i===3)&&(s===101||s===69)?i=4:i===4&&(s===43||s===45)?i=6:Ct(s)?i>9?i-=11:i&
1||i++:P.x("illegal character in numeric literal",e);if(!i){let f=(n-48)*(r||1);return e.bi===!0?BigInt(f):f}i&1||P.x("unfinished numeric value",e,t);let c=e.s.
slice(t,e.p);return a&&(c=c.replaceAll("_","")),i>1?parseFloat(c):Ac(e,c,10,t)}function Ks(e,t,n,r){let o,s=1;for(;++e.p<e.s.length&&(o=e.s.charCodeAt(e.p),!Fs(
o,r));)o===95?(s&1&&P.x("illegal underscore",e),s=3):Ct(o,n)?s&1&&s--:P.x("illegal character in numeric literal",e);s&1&&P.x("unfinished numeric value",e);let i=e.
s.slice(t+2,e.p);return s&&(i=i.replaceAll("_","")),Ac(e,i,n,t)}function Ac(e,t,n,r){if(e.bi!==!0)t:{let o=parseInt(t,n);if(!Number.isSafeInteger(o)){if(e.bi)break t;
P.x("integer value cannot be represented losslessly",e,r)}return o}return BigInt(n===10?t:(n===2?"0b":n===8?"0o":"0x")+t)}function zu(e,t,n){let r=e.p++,o;if(!Ct(
t)||!Ct(e.s.charCodeAt(e.p++))||!Ct(e.s.charCodeAt(e.p++))||!Ct(e.s.charCodeAt(e.p++)))return so(e,e.p=r,t,0,n);if(e.p+=5,Ct(e.s.charCodeAt(e.p++))||P.x("invali\
d date-time: date part is malformed",e,r),e.p>=e.s.length||((t=e.s.charCodeAt(e.p))!==32||(o=!0,!Ct(e.s.charCodeAt(e.p+1))))&&t!==84&&t!==116){let i=e.s.slice(r,
e.p);return nr(e,i,3,!1,r)}if(e.s.charCodeAt(e.p+=3)!==58&&P.x("invalid date-time: time part is malformed",e,r),e.s.charCodeAt(e.p+=3)===58&&(e.p+=3),e.s.charCodeAt(
e.p)===46)for(;Ct(e.s.charCodeAt(++e.p)););if(t=e.s.charCodeAt(e.p)){if(t===90||t===122){let i=e.s.slice(r,++e.p);return nr(e,i,1,o,r,"[+00:00]")}if(t===43||t===
45){let i=e.s.slice(r,e.p+=6);return nr(e,i,1,o,r,!e.ld&&"["+e.s.slice(e.p-6,e.p)+"]")}}let s=e.s.slice(r,e.p);return nr(e,s,2,o,r)}function Yu(e,t,n){let r=e.p;
if(!Ct(t)||!Ct(e.s.charCodeAt(++e.p)))return so(e,--e.p,t,0,n);if(e.s.charCodeAt(e.p+=4)===58&&(e.p+=3),e.s.charCodeAt(e.p)===46)for(;Ct(e.s.charCodeAt(++e.p));)
;let o=e.s.slice(r,e.p);return nr(e,o,4,!1,r)}function nr(e,t,n,r,o,s){if(e.ld){let i=new er(t,n,r);return i.isValid()||P.x("invalid date",e,o),i}try{switch(s&&
(t+=s),n){case 1:return Temporal.ZonedDateTime.from(t);case 2:return Temporal.PlainDateTime.from(t);case 3:return Temporal.PlainDate.from(t);case 4:return Temporal.
PlainTime.from(t)}}catch(i){P.x(i instanceof Error?i.message:""+i,e,o)}}function Xu(e){for(;e.p<e.s.length;e.p++){let t=e.s.charCodeAt(e.p);if(t===10)break;if(t===13&&e.s.charCodeAt(e.p+1)===10){e.p++;break}(t<32&&t!==9||t===127)&&P.
x("control characters are not allowed in comments",e)}}function ne(e,t,n){let r;for(;e.p<e.s.length;){for(;e.p<e.s.length&&((r=e.s.charCodeAt(e.p))===32||r===9||
!t&&(r===10||r===13&&e.s.charCodeAt(e.p+1)===10));)e.p++;if(n||r!==35)break;Xu(e)}}function io(e,t=61){let n,r=0,o=[],s,i=e.s.charCodeAt(n=e.p);do{if(i===t)return r||P.x("unexpected end of key",e),r===1&&o.push(e.s.slice(s,e.p)),e.p++,o;i===46?
(r||P.x("illegal empty bare key",e),r===1&&o.push(e.s.slice(s,e.p)),r=0):!r&&(i===34||i===39)?(i===e.s.charCodeAt(e.p+1)&&i===e.s.charCodeAt(e.p+2)&&P.x("illega\
l quoted key: multiline strings are not allowed",e),o.push(oo(e)),r=2,e.p--):i===32||i===9?r===1&&(o.push(e.s.slice(s,e.p)),r=2):r===2||i<48&&i!==45||i>57&&i<65||
i>90&&i<97&&i!==95||i>122?P.x("illegal character in key",e):r||(r=1,s=e.p)}while(i=e.s.charCodeAt(++e.p));P.x("incomplete key-value: cannot find end of key",e,n)}
function Tc(e){let t=e.p++,n=Object.create(null),r=new Set,o;for(;e.p<e.s.length;){if(ne(e),(o=e.s.charCodeAt(e.p))===125)return e.p++,n;let s,i=n,a=!1,c=e.p,f=io(
e);for(let u=0;u<f.length;u++){u&&(i=a?i[s]:i[s]=Object.create(null)),s=f[u],(a=Object.hasOwn(i,s))&&(typeof i[s]!="object"||r.has(i[s]))&&P.x("trying to redefi\
ne an already defined value",e,c);let h=s==="__proto__";if(e.uk&&(h||s==="constructor")){i=e.uk!==1&&P.x("document contains an unsafe property",e,c);break}!a&&h&&
Object.defineProperty(i,s,{enumerable:!0,configurable:!0,writable:!0})}a&&P.x("trying to redefine an already defined value",e,c),ne(e,!0,!0);let l=rr(e,125);if(i&&
typeof(i[s]=l)=="object"&&r.add(l),ne(e),(o=e.s.charCodeAt(e.p++))===125)return n;o!==44&&P.x("expected comma or end of structure",e,e.p-1)}P.x("unfinished tabl\
e",e,t)}function Oc(e){let t=e.p++,n=[],r;for(;e.p<e.s.length;){if(ne(e),(r=e.s.charCodeAt(e.p))===93)return e.p++,n;if(n.push(rr(e,93)),ne(e),(r=e.s.charCodeAt(
e.p++))===93)return n;r!==44&&P.x("expected comma or end of structure",e,e.p-1)}P.x("unfinished array",e,t)}function _c(e,t,n,r,o){let s=n,i=r,a,c=!1,f;for(let l=0;l<t.length;l++){if(l){if(s=c?s[a]:s[a]=Object.create(null),i=(f=i[a]).c,o===0&&(f.t===1||f.t===2))return null;
if(f.t===2){let u=s.length-1;s=s[u],i=i[u].c}}if(a=t[l],(c=Object.hasOwn(s,a))&&i[a]?.t===0&&i[a]?.d)return null;if(!c){let u=a==="__proto__";if(e.uk&&(u||a==="\
constructor"))return!1;u&&(Object.defineProperty(s,a,{enumerable:!0,configurable:!0,writable:!0}),Object.defineProperty(i,a,{enumerable:!0,configurable:!0,writable:!0})),
i[a]={t:l<t.length-1&&o===2?3:o,d:!1,i:0,c:Object.create(null)}}}if(f=i[a],f.t!==o&&!(o===1&&f.t===3)||(o===2&&(f.d||(f.d=!0,s[a]=[]),s[a].push(s=Object.create(
null)),f.c[f.i++]=f={t:1,d:!1,i:0,c:Object.create(null)}),f.d))return null;if(f.d=!0,o===1)s=c?s[a]:s[a]=Object.create(null);else if(o===0&&c)return null;return[
a,s,f.c]}function Ic(e,t,n){(t===null||e.uk===2)&&P.x(t===null?"trying to redefine an already defined table or value":"document contains an unsafe property",e,n)}
function js(e,t={}){let n={s:e,p:0,d:t.maxDepth??1e3,bi:t.integersAsBigInt??!1,ld:t.useLegacyDate??!0,uk:t.unsafeKeyBehaviour==="throw"?2:t.unsafeKeyBehaviour===
"drop"?1:0},r=Object.create(null),o=Object.create(null),s,i=!1,a=r,c=o;for(e.charCodeAt(0)===65279&&n.p++,ne(n);n.p<e.length;){if(e.charCodeAt(n.p)===91){let f=e.
charCodeAt(++n.p)===91;s=n.p+=+f,i=!1;let l=io(n,93);f&&(e.charCodeAt(n.p)!==93&&P.x("expected end of table array declaration",n),n.p++);let u=_c(n,l,r,o,f?2:1);
u?(c=u[2],a=u[1]):(Ic(n,u,s),i=!0)}else{s=n.p;let f=io(n),l=_c(n,f,a,c,0);!l&&!i&&Ic(n,l,s),ne(n,!0,!0);let u=rr(n,void 0);l&&!i&&(l[1][l[0]]=u)}ne(n,!0),n.p<e.
length&&(s=e.charCodeAt(n.p))!==10&&(s!==13||e.charCodeAt(n.p+1)!==10)&&P.x("each key-value declaration must be followed by an end-of-line",n),ne(n)}return r}var o1=!!"".isWellFormed;var Wu=/^[\w+/=-]{43,}$|^([a-z]+:\/\/)?[^/]*[\s,]/i,Nc=({hostname:e})=>/^(localhost|127(\.\d+){3}|\[::1\]|\[::ffff:7f..:\w+\])$/.test(e),Uc=e=>e.startsWith("htt\
p:")&&!Nc(new URL(e));function Gs(e){let t=typeof e=="string"||e instanceof URL?String(e).trim():"",n=!t.includes("://"),r;try{r=new URL(n?"https://"+t:t),n&&Nc(
r)&&(r=new URL("http://"+t))}catch{r=null}if(!r||Wu.test(t)||$t(t)||!/^https?:$/.test(r.protocol)||r.username||r.password||r.search||r.hash)throw new TypeError(
"the address of a node is host:port, or an http or https URL without a user or a query");return r.origin+r.pathname.replace(/\/+$/,"")}function Zs(e,t,n){if(typeof e!=
"string"||e.length!==t||/[^0-9a-f]/i.test(e))throw new TypeError(`cluster.toml: ${n} does not have ${t} hexadecimal digits`);return e.toLowerCase()}function Vs(e){
let t=Qt(e,"cluster.toml"),n;try{n=js(t)}catch(o){throw new TypeError(`cluster is not the text of a cluster.toml: ${o.message.split(`
`)[0]}`)}let r=Array.isArray(n.node)?n.node:[];return{id:Zs(n.cluster,64,"cluster"),key:Zs(n.group?.commitments?.[0],192,"the first of group.commitments"),size:r.
length,addresses:r.filter(o=>o.api).map(o=>({url:Gs(o.api),key:Zs(o.new_key||o.key,64,"a node's key")}))}}function Rc(e){let t=Qt(e,"key");return/^[ \t]*cluster[ \t]*=/m.
test(t)?Vs(t).key:t}function Lc(e){let t=Qt(e,"the token").trim();if($t(t))throw new TypeError("the token is a private key");if(!/^[!-~]*$/.test(t))throw new TypeError(
"the token has spaces, or characters that are not printable ASCII");return t}var rt=class extends Error{name="Refused";constructor(t,{status:n,code:r,first:o}){super(t),this.status=n,this.code=r,this.first=o}},de=class extends Error{name="\
Unknown";ifVersion;constructor(t,n,{status:r=0,code:o=""}={}){super(`${t} may or may not be in the log: ${n}`),this.id=t,this.status=r,this.code=o}},re=class extends Error{name="\
Unavailable"},Mc=[408,425,429,502,503,504,507],Cc={401:"it wants credentials of its own",403:"it forbids the request",407:"it wants credentials of its own",413:"\
the request is too large for it",429:"too many requests",502:"it has no answer from the node",503:"it is busy, or the node is down",504:"it has stopped waiting \
for the node"},$=class extends Error{constructor(t,{status:n=0,code:r="",first:o,retryAt:s=0,passing:i,unsent:a=!1}={}){super(t),this.status=n,this.code=r,this.
first=o,this.retryAt=s,this.passing=i??(n===0||Mc.includes(n)||r==="uncertified"),this.unsent=a}get refusal(){return this.status>=300&&this.status<500&&(!this.passing||
this.status===429)||this.status===501&&this.code!=="proxy"}},Bt=e=>new $(`its answer is not valid: ${e}`,{passing:!1});function zs(e,t){let n=Mc.includes(e)||e>=
500&&e!==501&&e!==505,r=e<300?"a web page":`HTTP status ${e}${Cc[e]?` (${Cc[e]})`:""}`;return new $(`a proxy or another service answers in place of the node, wi\
th ${r}`,{status:e<300?0:e,code:"proxy",retryAt:t,passing:n})}function Dc(e,t){let[,n,r]=/^(https?:\/\/)(?:[^/?#]*@)?([^/?#]+)/.exec(t)??[];return new $(`a prox\
y or another service redirects to ${r?n+r:"another address"}, and redirects are not followed`,{status:e,code:"proxy"})}var Xe=(e,t)=>e instanceof $&&e.status===
t&&e.code!=="proxy",or=e=>Xe(e,404)&&e.code==="not_found";var Qu=({ended:e},t)=>e.findLastIndex(n=>t>n)+2,In=e=>e.flatMap(({status:t})=>t?[t]:[]),ao=class{#t;#e={era:0,height:0};#n=0;#r=0;constructor(t){this.#t=t}saw({
era:t,height:n}){(t-this.#e.era||n-this.#e.height)>0&&(this.#e={era:t,height:n})}wrote(t){this.#n=Math.max(this.#n,t),this.#r++}dropped(t,{era:n,height:r}){return r>
0&&t.filter(o=>Qu(o,r)>n).length>=this.#t.needed}height(t){if(!this.#t.several)return 0;this.dropped(t,this.#e)&&(this.#e={era:0,height:0});let r=t.map(({era:o,
provable:s})=>({era:o,height:s})).filter(o=>!this.dropped(t,o)).map(({height:o})=>o).sort((o,s)=>s-o)[this.#t.needed-1]??0;return Math.max(r,this.#e.height)}async begin(t,n){
let r=this.#t,o=this.#n,s=this.#r;if(!r.several)return{least:0};let i=await r.survey(t,t.began);if(!n&&o<=this.height(In(i)))return{heard:i,least:o};let a;try{a=
await r.freshHeight(n?t:t.within(r.patience(t)))}catch(c){if(n||!(c instanceof re||c instanceof rt))throw c;return{heard:i,least:o}}return s===this.#r&&(this.#n=
Math.min(this.#n,a)),{heard:i,least:n?a:Math.min(o,a)}}checkEra(t,n){if(this.#t.several){if(this.dropped(t,n))throw new $("a forced restart has dropped the bloc\
k of its page");if(n.era<this.#e.era)throw new $("it is behind")}}};var co=new Set;function Ju(e){return new Promise(t=>{let n=globalThis.navigator?.locks,r=()=>t(()=>{});if(!n)return r();n.request(e,{ifAvailable:!0},o=>o?new Promise(
s=>t(()=>s(null))):t(null)).catch(r)})}async function qc(e){for(let t=0;t<4;t++){let n=`abad ${new URL(e).origin} ${t}`;if(co.has(n))continue;co.add(n);let r=await Ju(
n);if(r)return()=>{r(),co.delete(n)};co.delete(n)}return null}var th=64,eh=4,nh=1<<18,rh=65536,oh=500,W=()=>performance.now(),Ys=({url:e})=>({hold:()=>qc(e),async send(t,{headers:n,body:r,signal:o}){let i=await fetch(e+t,{
method:r?"POST":"GET",headers:n,body:r,signal:o,redirect:"manual",cache:"no-store"}).catch(f=>{throw new Error(`${f.message} (a browser does not say why: the no\
de is down or does not allow this origin, or a proxy refuses)`)}),a=i.body?.getReader();return{status:i.type==="opaqueredirect"?300:i.status,header:f=>i.headers.
get(f)??"",read:async()=>(await a?.read())?.value}}}),sr=class e{#t=new Set;#e=!1;constructor(t,n){this.began=W(),this.deadline=this.began+t,this.signal=n}get left(){
return this.#e||this.signal?.aborted?0:Math.max(0,this.deadline-W())}within(t){return new e(Math.min(t,this.left),this.signal)}stop=()=>{this.#e=!0;for(let t of this.#t)
t()};wait(t,n){let r,o;return new Promise((s,i)=>{this.#t.add(r=()=>s(void 0)),this.signal?.addEventListener("abort",this.stop),o=setTimeout(r,Math.max(0,Math.min(
t,this.left,2**31-1))),n?.then(a=>s({value:a}),i)}).finally(()=>{clearTimeout(o),this.#t.delete(r),this.#t.size===0&&this.signal?.removeEventListener("abort",this.
stop)})}},Nn=class{#t=new AbortController;#e;#n;#r=!1;#o="";#s;#i;constructor(t,n){this.#e=t,this.#s=this.#i=n}renew(){this.#s=this.#i}async#c(t){let n=W(),r;try{
r=await this.#e.wait(this.#s,t)}catch(o){let{message:s,unsent:i,lasting:a,untrusted:c}=o;throw new $(this.#a(c?`its certificate is not trusted: ${s}`:s),{unsent:i,
passing:!a&&!c})}if(!r)throw new $("it does not answer in time",{code:"silent"});return this.#s-=W()-n,r.value}#a(t){return typeof t!="string"?"":(this.#o?t.replaceAll(
this.#o,"[token]"):t).slice(0,oh).replace(/[\p{Cc}\p{Cf}]/gu," ")}async open(t,n,r,o){this.#o=r.headers.Authorization?.slice(7)??"",this.#s+=(r.body?.length??0)/
th;let s=this.#n=await this.#c(t.send(n,{...r,signal:this.#t.signal}));if(s.status===200||s.status===202){if(/^text\/html/i.test(s.header("content-type")))throw zs(
s.status);return s}if(s.status>=300&&s.status<400)throw Dc(s.status,this.#a(s.header("location")));let i=s.header("retry-after"),a=/^\d+$/.test(i)?1e3*Number(i):
Date.parse(i)-Date.now(),c=await this.json(rh).catch(()=>null),f=W()+(a||0);throw ih(c,o)?this.failure(s.status,c,f):zs(s.status,f)}failure(t,n,r){let o=this.#a(
n?.error),s=this.#a(n?.hint),i=this.#a(n?.code)||(o&&t===404?"not_found":""),a=Number.isSafeInteger(n?.first)?n.first:void 0;return new $((o||`HTTP status ${t}`)+
(s&&` (${s})`),{status:t,code:i,first:a,retryAt:r})}async read(){let t=await this.#c(this.#n.read());return t?this.#s=Math.min(this.#i,this.#s+t.length/eh):this.#r=
!0,t}async json(t){let n=new TextDecoder,r="",o=0;for(let s;s=await this.read();r+=n.decode(s,{stream:!0}))if((o+=s.length)>t)throw Bt(`it has more than ${t} by\
tes`);return Pc(r)}async*events(t){let n=new TextDecoder,r="",o="",s="",i=0;for(let a;a=await this.read();)for(let[c,f]of n.decode(a,{stream:!0}).split(`
`).entries()){if(c>0&&(r.startsWith("event:")?o=r.slice(6).trim():r.startsWith("data:")?s+=r.slice(5):(r===""||r==="\r")&&((o==="value"||o==="gap")&&(yield{name:o,
data:Pc(s)}),[o,s,i]=["","",0]),r=""),(i+=f.length+1)>t)throw Bt(`an event has more than ${t} bytes`);r+=f}}close(){this.#r||this.#t.abort()}},sh=["error","hint",
"height","first","request_id"];function ih(e,t){return typeof e?.error!="string"?!1:e.code!==void 0?typeof e.code=="string"&&/^[a-z][a-z0-9_]*$/.test(e.code):!t&&
Object.keys(e).every(n=>sh.includes(n))}function Pc(e){for(let t=0,n=/[,[{]/g;n.test(e);)if(++t>nh)throw Bt("it has too many elements");try{return JSON.parse(e)}catch{
throw Bt("it is not JSON")}}function It(e,t){try{return t(new X(e))}catch(n){throw n instanceof ot?Bt(n.reason):n}}function fo(e){let t=typeof e=="string"?e:Lt(
e);if(t===null)throw new TypeError("a value is a string, a Uint8Array or an ArrayBuffer");if(t.length===0)throw new TypeError("a value has at least one byte");return M(
t)}var oe=5e3,Xs=1e3,ah=1e3,ei=32,ch=1e3,Hc=1<<20,Ws=8<<20,Qs=3,fh=50,lh=2e3;function uh(e){let t=new X(e.any("topics")??{});return e.any("node")!==-1&&e.flag("rea\
dy")&&!t.string("trouble")?e.integer("height"):t.integer("signed")}var hh=e=>({cluster:H(e.hex("cluster",32)),size:e.integer("nodes"),ready:e.flag("ready"),height:e.
integer("height"),behind:e.integer("behind"),rules:e.integer("rules"),idTime:e.integer("id_time"),maxValue:e.integer("max_value"),era:e.integer("era"),ended:e.array(
"ended").map(t=>typeof t=="string"?parseInt(t,10):NaN),provable:uh(e)}),lo=e=>Math.max(0,Math.floor((e-1)/3)),$c=e=>Math.min(lh,fh*2**e)*(.5+Math.random()/2),ti=e=>e!==
void 0&&!(e instanceof $&&e.passing),uo=e=>ti(e)?1/0:e instanceof $?e.retryAt:0;function We(e,t){let n=new Map;for(let r of e){let o=t(r);n.set(o,[...n.get(o)??
[],r])}return[...n.values()].sort((r,o)=>o.length-r.length)}var ir=e=>We([...e],([,{message:t}])=>t).map(t=>`${t.map(([{url:n}])=>n).join(", ")}: ${t[0][1].message}`).
join("; ")||"no node was asked in time",Js=e=>We([...e].filter(t=>t instanceof $).filter(t=>t.refusal),t=>t.status)[0]??[],Kc=()=>new $("it belongs to another c\
luster",{status:412,code:"other_cluster",unsent:!0}),ho=class{all;#t=0;#e;#n;#r;#o=!1;#s;constructor(t,n,{id:r,key:o,size:s=0,token:i,timeout:a}){this.all=We(t,
({url:c})=>c).map(([c])=>({url:c.url,link:n(c),came:-1/0})),this.#e=i?{Authorization:"Bearer "+i}:{},this.#n=s,this.#s=r===void 0,this.id=r,this.key=o,this.timeout=
a,this.several=this.all.length>1,this.liars=Math.min(this.all.length-1,Math.max(1,lo(this.all.length))),this.most=Math.max(this.all.length-this.liars,this.liars+
1)}get needed(){let t=this.all.map(n=>n.status?.size??0).sort((n,r)=>r-n);return this.several?1+Math.max(this.liars,lo(this.#n),lo(t[lo(t.length)])):1}call({signal:t,
follow:n}){return new sr(n?1/0:this.timeout,t)}patience(t){return Math.ceil(this.several?Math.min(oe,Math.max(t.left/4,400)):Math.min(2*oe,t.left))}open(t,n,r,{
body:o,headers:s}={}){return s={...this.#e,...this.id&&{"Abad-Cluster":this.id},...s},n.open(t.link,r,{body:o,headers:s},(t.status?.rules??0)>=Qs)}async hold({link:t}){
return t.hold?t.hold():()=>{}}async request(t,n,r,o,{body:s,headers:i,wait:a=0}={}){let c=new Nn(n,a+this.patience(n)+(r.includes("fresh=true")?ah:0));try{let{status:f,
header:l}=await this.open(t,c,r,{body:s,headers:i});t.clock=Date.parse(l("date"))||Date.now();let u=await c.json(o);if(f===202)throw new $("it is not in a block\
 yet");return u}finally{c.close()}}status=async(t,n,r)=>{let o=await this.request(t,n,"/v1/status"+(r?"?fresh=true":""),Hc),s=It(o,hh);if(s.size===0)throw new $(
"it is not a node of abad",{passing:!1});if(this.#i(s))throw Kc();return{document:o,status:s}};#i(t){return this.id!==void 0&&t!==void 0&&t.cluster!==this.id}async#c(t){
try{let{document:n,status:r}=await this.status(t,new sr(4*oe));[t.status,t.follower,t.failure]=[r,n.node===-1,void 0]}catch(n){t.failure=n,t.link.leave?.()}t.status?.
ready===!1&&t.link.leave?.(),[t.came,t.asking]=[W(),void 0]}async survey(t,n=-1/0){let r=W(),o=r+this.patience(t),s=i=>i.came>r-Xs&&i.came>=n;for(let i of this.
all.filter(a=>a.came<Math.max(n,r-Xs/2)))i.asking??=s(i)?new Promise(a=>setTimeout(a)).then(()=>this.#c(i)):this.#c(i);for(;;){let i=this.all.filter(u=>s(u)&&!u.
failure),a=We(i,u=>u.status?.cluster),c=this.all.filter(u=>u.asking&&!s(u)&&(i.length===0||u.failure?.code!=="silent")),l=(i.length>=this.most&&(this.id||a.length===
1)?c.some(u=>u.came<0)?Math.min(o,r+Xs):0:o)-W();if(c.length===0||l<=0||t.left===0)return this.id||await this.#a(a,t),i.filter(u=>!this.#i(u.status));await t.wait(
l,Promise.race(c.map(u=>u.asking)))}}async#a(t,n){let{key:r}=this,o=t.flat();if(r&&t.length>1){let i=await Promise.all(o.map(a=>this.request(a,n,"/v1/eras",Ws).
then(c=>Lr(r,c)).catch(()=>null)));t=We(o.filter((a,c)=>i[c]),a=>a.status?.cluster)}let s=t[0]?.length>(t[1]?.length??0)?t[0]:[];for(let i of o)s.includes(i)||(i.
failure=new $("the addresses belong to different clusters",{status:412,code:"other_cluster"}));s.length>=this.needed&&(this.id??=s[0].status?.cluster)}async#l(t,n,r,o){
try{if(t.failure||!t.status)throw new $(t.failure?.message??"it does not answer in time",{...t.failure,unsent:!0});if(this.#i(t.status))throw Kc();let s=await r(
t);return n.delete(t),{value:s}}catch(s){if(!(s instanceof $||s instanceof ot))throw s;return(o.left>0||!n.has(t))&&n.set(t,s),o.left>0&&s instanceof $&&!s.unsent&&
(s.status===0||s.status>=500)&&t.link.leave?.(),null}}leave(t){this.all[this.#t]===t&&(this.#t=(this.#t+1)%this.all.length)}#f(t){let n=t.map(o=>o.status?.height??
0).sort((o,s)=>s-o)[this.liars]??0,r=({status:o})=>+(!o?.ready||o.height+ei<n);return[...this.all.slice(this.#t),...this.all.slice(0,this.#t)].sort((o,s)=>r(o)-
r(s))}get#u(){let[{link:t,status:n,failure:r}]=this.all;return!this.several&&!t.hasChoice?.()&&!r&&n!==void 0&&n.cluster===this.id}async tour(t,n,{verdict:r=a=>this.#d(
t,a),surveyed:o=!1,heard:s,fallback:i}={}){let a=new Map;for(let c=0,f=-1/0;t.left>0;c++,s=void 0){let l=s??(o||c>0||!this.#u?await this.survey(t,f):this.all),u=W();
for(let m of this.#f(l)){if(uo(a.get(m))>W()||t.left===0&&!m.failure)continue;let w=await this.#l(m,a,()=>n(m,l),t);if(w)return this.#t=this.all.indexOf(m),w.value;
this.leave(m)}let h=t.signal?.aborted?void 0:i?.();if(h!==void 0)return h;([...a.values()].some(m=>m instanceof $&&m.status===0&&!m.unsent)||l.length===0)&&(f=W());
let p=Math.min(...this.all.map(m=>uo(a.get(m))));if(p>=t.deadline||[...a.values()].filter(ti).length>=this.most)break;await t.wait(Math.max(p,u+$c(c))-W())}throw r(
a)}#d(t,n,r=""){if(t.signal?.aborted)return t.signal.reason;let o=Js(n.values());return o.length>=Math.min(this.needed,this.all.length)?new rt(ir(n),o[0]):[...n.
values()].find(s=>s instanceof ot)??new re(n.size>0||!r?(r&&r+": ")+ir(n):r)}async#h(t,n){if(!this.key||!this.#s||t.hasKey)return;let r=await this.request(t,n,"\
/v1/eras",Ws);try{new X(r).string("key")!==this.key&&Lr(this.key,r)}catch(o){throw o instanceof ot?new $(`its key does not follow from the client's: ${o.message}`,
{status:412,code:"other_cluster"}):o}t.hasKey=!0}async#p(t,n,{size:r,entry:o}){let{rules:s=0,maxValue:i=0}=t.status??{};if(t.follower)throw new $("it is a read-\
only follower",{status:403,code:"read_only"});if(o&&s<Qs)throw new $(`this cluster has no topics, which need protocol version ${Qs}`,{status:501,code:"no_topics"});
if(i>0&&r>i)throw new $(`the write is too large: ${r} bytes, and the limit is ${i}`,{status:413,code:"too_large"});!this.#e.Authorization||this.#o||await this.request(
t,n,"/v1/values",Hc,{body:new Uint8Array,headers:{"Content-Type":"application/octet-stream"}}).catch(a=>{if(!a.status||a.status===407||a.status===401||a.status===
403)throw a;this.#o||=a.status===422})}write(t,n,r,o){let s=!1,i=!1;return this.tour(t,async(a,c)=>(await this.#h(a,t),this.several&&await this.#p(a,t,r),o(a,c).
catch(f=>{throw f.unsent||([s,i]=[!0,i||!f.refusal]),f.status===403&&(this.#o=!1),f})),{surveyed:!0,verdict:a=>{let c=[...a.values()].filter(d=>d instanceof $).
filter(d=>d.status>0),f=c.filter(d=>!["read_only","other_cluster"].includes(d.code)),l=Js(f)[0]??Js(c)[0];if(!s)return t.signal?.aborted?t.signal.reason:new rt(
ir(a),l??{status:0,code:"unreachable"});let u=r.entry&&c.filter(d=>d.code==="bad_entry").length>=this.needed;return l&&(this.several?u:!i&&l.status!==410)?new rt(
ir(a),l):new de(n(),ir(a),l??c[0])}})}async canvass(t,n,r){this.#u||await this.survey(t);let o=new Map,s=new Map,i=t.within(1/0),a=()=>this.all.filter(l=>s.has(
l)||!ti(o.get(l))).length>=this.needed,c;if(await Promise.all(this.all.map(async l=>{for(let u=0;i.left>0&&a()&&uo(o.get(l))<i.deadline;u++){if(u>0&&await i.wait(
Math.max(uo(o.get(l))-W(),$c(u))),u>0&&await this.survey(i,this.all.every(m=>m.failure)?W():void 0),i.left===0||s.has(l)&&s.size<this.needed)continue;let h=t.within(
1/0),d=this.#l(l,o,()=>n(l,h),h);if(!await i.wait(1/0,d)&&c!==void 0&&!l.straggling)return this.#m(l,h,d);h.stop();let p=await d;p&&s.set(l,p.value),p&&s.size>=
this.needed&&(c??=r([...s.values()],this.needed)),(c!==void 0||!a())&&i.stop()}})).finally(i.stop),c!==void 0)return c;let f=this.needed>this.all.length?`the cl\
ient knows only ${this.all.length}`:`${s.size} have answered`;throw this.#d(t,o,`${this.needed} nodes must agree, and ${f}`)}#m(t,n,r){t.straggling=!0,n.wait(ch,
r).catch(()=>{}).then(()=>{n.stop(),t.straggling=!1})}confirm(t,n,r=JSON.stringify){return this.canvass(t,n,(o,s)=>We(o,r).find(i=>i.length>=s)).then(o=>o[0])}freshHeight(t){
let n=new Map;return this.canvass(t,async(r,o)=>{let{height:s}=(await this.status(r,o,!0)).status;return n.has(r)||n.set(r,s),s},(r,o)=>{let s=[...n.values()].sort(
(i,a)=>i-a)[o-1];return r.filter(i=>i>=s).length>=o?s:void 0})}async confirmedID(t){return await this.survey(t),this.id??=await this.confirm(t,async(n,r)=>(await this.
status(n,r)).status.cluster)}async confirmedKey(t){let n=this.#r;if(this.key||n&&W()-n.came<2*oe)return this.key??n?.key;let r=async(s,i)=>It(await this.request(
s,i,"/v1/eras",Ws),a=>H(a.hex("key",96))),o=await(n?this.confirm(t.within(this.patience(t)),r).catch(()=>n.key):this.confirm(t,r));return this.#r={key:o,came:W()},
o}};var Fc=0xfff000000000,dh=2**36-1,pn=e=>crypto.getRandomValues(new Uint8Array(e));function jc(e,t){return e[6]=t<<4|e[6]&15,e[8]=128|e[8]&63,H(e.subarray(0,16))}
function ni(e){let t=typeof e=="string"?e:"",n=(t.endsWith(`
`)?t.trim():t).replace(/^"(.*)"$/,"$1");if(!/^[ -~]{1,128}$/.test(n))throw new TypeError("an id has 1 to 128 printable ASCII characters");if($t(n))throw new TypeError(
"the id is a private key");return/^([0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$/i.test(n)?n.replaceAll("-","").toLowerCase():jc(G("abad/key/v1",n),
8)}function ri(e,t){let n=f=>f.sort((l,u)=>u-l),r=e.length>2*t,o=n(e.flatMap(({status:f})=>f&&f.rules>=2&&!f.idTime?[f.height+f.behind]:[])),s=n(e.map(({status:f,
came:l})=>f?.idTime?f.idTime+W()-l:Date.now())),a=o.length>t&&(r||o[0]<=o[t]+ei)?Fc+Math.min(o[t],dh):Math.min(r?s[s.length>>1]:Date.now(),Fc-1),c=pn(16);return c.
set(fe(Math.floor(a)).subarray(2)),jc(c,7)}var si=16<<20,ph=12<<20,mh=45e3,bh=16384,Mt=({block:e,index:t})=>`${e}.${t}`;function ar(e){let t=Object(e),n=typeof e!="object"?e:t.block===void 0?t.position:Mt(
t),r=typeof n=="string"||typeof n=="bigint"||Number.isInteger(n),[,o,s=0]=r&&/^(\d{1,15})(?:\.(\d{1,15}))?$/.exec(String(n).trim())||[];if(!o)throw new TypeError(
'a position is like "12.3", 12, {block: 12, index: 3} or {position: "12.3"}');if(["fresh","follow","signal"].some(i=>i in t))throw new TypeError("a position has\
 no options: pass them beside it");return{block:Number(o),index:Number(s)}}var po=(e,t)=>e.block-t.block||e.index-t.index,Zc=({block:e,index:t})=>({block:e,index:t+
1}),mo=e=>({block:e.integer("block"),index:e.integer("index"),id:H(e.hex("id",16)),value:e.base64("value"),type:e.string("type"),sealed:e.string("sealed"),text:e.
any("text")===null?tt:e.base64("text")});function Gc(e,t){if(po(t,e)!==0&&(t.block<=e.block||t.index!==0))throw Bt(`it has ${Mt(t)} in place of ${Mt(e)}`);return Zc(
t)}async function ii(e,t,n,r,o){return It(await e.request(t,n,`/v1/log?from=${Mt(r)}&records=true${o?"&fresh=true":""}`,si),s=>{if(!/^\d{1,15}\.\d{1,15}$/.test(
s.string("next")))throw Bt("next is no position");let i=s.array("values").map(f=>mo(new X(f))),a=ar(s.string("next")),c=a.block>s.integer("height");if(po(a,i.reduce(
Gc,r))<0||po(a,r)===0&&!c)throw Bt(`the page continues at ${Mt(a)}`);return{entries:i,next:a,end:c}})}function yh(e,t,n,r){let o=n.block>r?n:{block:r+1,index:0};
return e.canvass(t,async(s,i)=>{let a=await ii(e,s,i,n,!0),c=a.entries.filter(u=>u.block<=r),f=a.next.block>r?o:a.next,l=c.map(u=>JSON.stringify([u.block,u.index,
u.id,u.type,u.sealed,H(G(u.value)),u.text.length>0&&H(G(u.text))]));return{entries:c,next:f,names:[...l,Mt(f)]}},(s,i)=>{for(let a=0,c=s;;a++){let f=We(c,h=>h.names[a])[0],
{entries:l,next:u}=f[0];if(f.length<i)return a===0?void 0:{entries:l.slice(0,a),next:Zc(l[a-1]),end:!1};if(a===l.length)return{entries:l,next:u,end:u.block>r};c=
f}})}async function*Vc(e,{from:t=1,follow:n=!1,fresh:r=!1,signal:o}){let s=ar(t),i;s.block===0&&(s={block:1,index:0});let a=r&&e.several?await e.freshHeight(e.call(
{signal:o})):null;for(let c=n&&!r;!c;){let f=e.call({signal:o}),l=await(a===null?e.tour(f,u=>ii(e,u,f,s,r)):yh(e,f,s,a));yield*l.entries.filter(u=>!u.type),[s,c,
i]=[l.next,l.end,l.entries.at(-1)??i]}n&&(yield*xh(e,e.call({signal:o,follow:n}),s,i))}async function*gh(e,t,n,r,o){let s=new Nn(n,o);try{await e.open(t,s,`/v1/\
log/stream?from=${Mt(r)}&records=true`);for await(let{name:i,data:a}of s.events(ph)){if(i==="gap")throw s.failure(410,a);let c=It(a,mo);s.renew(),yield c}}finally{
s.close()}}async function*wh(e,t,n,r,o){for(let s=W()+o;W()<s&&n.left>0;){let{entries:i,next:a,end:c}=await ii(e,t,n,r,!1);yield*i,i.length>0&&(s=W()+o),r=a,c&&
await n.wait(500)}throw new $("it has nothing new",{code:"silent"})}async function*xh(e,t,n,r){let o=e.several?oe:mh,s=!1;async function*i(a,c){let f=await e.hold(
a);try{for await(let l of(f?gh:wh)(e,a,t,c??n,o)){if(c){if(po(l,c)!==0||l.id!==c.id)throw new $(`its log is not the one that was read up to ${Mt(c)}`,{status:412,
code:"other_log"});c=void 0;continue}[n,r]=[Gc(n,l),{...l}],yield l}throw new $("the stream has ended")}catch(l){if(s=!c&&l instanceof $&&l.code==="silent",!c||
!Xe(l,410))throw or(l)&&r?new $("it is behind"):l}finally{f?.()}return yield*i(a)}for(;;){let{node:a,entries:c,first:f}=await e.tour(t,async l=>{let u=i(l,s&&r&&
r.value.length>bh?void 0:r);return{node:l,entries:u,first:(await u.next()).value}});try{for(let l=f;;l=(await c.next()).value)l.type||(yield l)}catch(l){if(!(l instanceof
$))throw l;e.leave(a)}finally{await c.return(void 0)}}}var bo=24<<20,Eh=50,ai=e=>new URLSearchParams(Object.entries(e).filter(([,t])=>t).map(([t,n])=>[t,String(n)])),yo=class{#t;#e;#n;#r;#o=null;#s;#i={era:0,height:0};#c=0;#a=!0;#l=0;#f;#u=1/0;constructor(t,n,r,o){
this.#t=t,this.#e=n,this.#n=r,this.#r=o,this.#s=new Te(null,r)}async*read(t){let n=this.#t,{fresh:r,key:o,until:s,least:i=0}=this.#r,{signal:a}=t,{follow:c}=this.#r;
this.#o=o??(n.key||n.several?await n.confirmedKey(t):null),this.#s=new Te(this.#o,this.#n);let f=await this.#e.begin(t,r);this.#l=Math.max(i,f.least),this.#f=f.
heard&&{nodes:f.heard,came:W()};for(let l=!1;c||!l;){(c||!this.#a)&&(t=n.call({signal:a,follow:c}));let u=await this.#m(t,l).catch(d=>this.#p(d,a));this.#l=c?0:
n.several?i:r?u.page.height:i,this.#a=!1,yield u,l&&u.page.entries.length===0&&(n.leave(u.node),await t.wait(Eh)),l=u.page.end;let h=c&&l&&s?await this.#d(t,s):
null;h!==null&&([c,l,this.#l]=[!1,!1,h])}}async#d(t,n){let r=this.#t;if(r.all.filter(({clock:o=0})=>o>=n).length<r.needed)return null;try{let o=W(),s=await r.freshHeight(
t.within(r.patience(t)));return this.#u=Math.min(this.#u,W()),o-this.#u>=oe?s:null}catch(o){if(!(o instanceof re||o instanceof rt))throw o;return this.#u=1/0,null}}#h(t){
if(!this.#e.dropped(t,this.#i))return;let n=`a forced restart has dropped entries of the topic "${this.#n.topic}" that may have been read: their numbers are giv\
en out again`;throw new rt(n,{status:412,code:"other_log"})}async#p(t,n){let r=this.#t;throw this.#i.height>0&&!n?.aborted&&this.#h(In(await r.survey(r.call({signal:n}),
W()))),t}#m(t,n){let r=this.#t,o=this.#e,s=this.#f&&W()-this.#f.came<oe?this.#f.nodes:void 0,i;return r.tour(t,async(a,c)=>{r.several&&c!==this.#f?.nodes&&(this.#f=
{nodes:c,came:W()});let f=In(c);this.#h(f);let l=Math.max(this.#l,o.height(f)),u=await this.#g(a,t,l,n&&!i),h=Ae(u);if(v(!r.id||h.cluster===r.id,"block","the pa\
ge is of another cluster"),h.height<l||h.count<this.#s.count)throw new $("it is behind");let d=await this.#x(a,t,u,h);o.checkEra(f,{era:d,height:h.height});let p=h.
entries.findIndex(m=>m.pruned);if(p<0||!r.several||h.changes)return this.#y({node:a,document:u,era:d});throw new Te(this.#o,this.#s.query).check(u),o.saw({era:d,
height:h.height}),p>=(i?.values??0)&&(i={node:a,document:u,era:d,values:p}),new $("it has pruned the values of some entries")},{heard:s,fallback:()=>i&&this.#y(
i)})}async#g(t,n,r,o){let s=this.#t,i=o?await s.hold(t):null,a=i?oe:0;try{o&&!i&&(r=Math.max(r,await this.#w(t,n)));let c=this.#a&&this.#r.fresh&&!s.several;return await s.
request(t,n,this.#b({proof:!!this.#o,height:r,fresh:c,wait:a&&a+"ms"}),bo,{wait:a})}finally{i?.()}}async#w(t,n){for(let r=W()+oe;W()<r&&n.left>0;){await n.wait(
500);let{count:o,height:s}=Ae(await this.#t.request(t,n,this.#b({limit:1}),bo));if(o!==this.#c)return s}return 0}#b(t){let{topic:n,writer:r,changes:o,from:s,since:i,
last:a,offset:c}=this.#s.query,{to:f}=this.#r,l=f&&!r&&!o&&!i&&Math.min(Math.max(f-(c??(s||1)-1),1),1e3);return`/v1/topics/${n}?${ai({writer:r,changes:o,from:s,
since:i&&new Date(i).toISOString(),last:a,offset:c,limit:l,...t})}`}async#x(t,n,r,{proof:o,offset:s,entries:i,count:a}){if(this.#o)return Number(kt(hn,o,"encodi\
ng").head.header.era);let c=new X(r).integer("era"),f=!this.#r.follow&&s+i.length>=a;if(this.#a?c>0||f:c>0&&c===this.#i.era)return c;let{status:l}=await this.#t.
status(t,n);return this.#h([l]),c||l.era}#y({node:t,document:n,era:r}){let o=this.#s.check(n),s=o.entries.at(-1);o.signed&&this.#e.saw({era:r,height:o.height});
let{height:i}=o;return s&&o.end?i=s.block:!s&&o.count===this.#c&&(i=this.#i.height),this.#i={era:r,height:i},this.#c=o.count,{node:t,document:n,page:o}}};var Bh=e=>({name:e.string("name"),count:e.integer("count"),version:e.integer("version"),policy:Bs(e.object("policy"))}),vh=e=>({topics:e.array("topics").map(t=>Bh(
new X(t))),more:e.flag("more"),height:e.integer("height")});async function*zc(e,t,n,{fresh:r,signal:o}){let s=e.call({signal:o}),{heard:i,least:a}=await t.begin(
s,r);for(let c="",f=!0;f;s=e.call({signal:o})){let l=await e.tour(s,async(u,h)=>{let d=Math.max(a,t.height(In(h))),p=It(await e.request(u,s,`/v1/topics?${ai({prefix:n,
after:c,fresh:r&&!e.several})}`,bo),vh);if(p.height<d)throw new $("it is behind");if(!p.topics.every(({name:w},b)=>ke(w)&&w.startsWith(n)&&w>(p.topics[b-1]?.name??
c))||p.more&&p.topics.length===0)throw Bt("the names are not those that come next");return p},{heard:i});[c,f,i]=[l.topics.at(-1)?.name??c,l.more,void 0],yield*l.
topics}}var Un=32,go="ssh-ed25519",ci="openssh-key-v1\0",li="writers have Ed25519 keys that are not on a security token",cr=M(ci,Kt("none","none",tt)),fi=Uint8Array.of(
0,0,0,1);function Sh(e){if(!Z(e.subarray(0,ci.length),M(ci)))throw new TypeError("this OpenSSH private key is damaged");if(!Z(e.subarray(0,cr.length),cr))throw new TypeError(
"this key has a passphrase: ssh-keygen -p removes it from a copy");let t=cr.length+fi.length;if(!Z(e.subarray(cr.length,t),fi))throw new TypeError("this file ha\
s several private keys, or is damaged");let n=()=>{let c=t+4<=e.length?Ut(e).getUint32(t):0;return e.subarray(t+=4,t+=c)},r=n();t+=12;let[o,,s]=[n(),n(),n()],i=s.
subarray(0,Un),a=/^(sk-)?(ssh-(ed25519|rsa|dss)|ecdsa)/.exec(new TextDecoder().decode(o))?.[0]??go;if(a!==go)throw new TypeError(`this key has the type ${a}: ${li}`);
if(s.length!==2*Un||!Z(r,Kt(o,ft.getPublicKey(i))))throw new TypeError("this OpenSSH private key is damaged");return i}var kh=/^30(?:81)?..02010[01]300506032b657004220420(.{64})/;
function Yc(e){let[t]=kh.exec(H(e.subarray(0,64)))??[];if(!t)throw new TypeError(`this key of PKCS #8 is damaged, or has another type: ${li}`);let n=e[1]===129?
2:1;if(e.length!==n+1+e[n])throw new TypeError("this file has several private keys, or is damaged");return e.subarray(t.length/2-Un,t.length/2)}function Ah(e){return e.
includes("PuTTY-User-Key-File")?"this is a key of PuTTY: puttygen exports it for OpenSSH":/(ssh|ecdsa)-\S{1,40} AAAA|BEGIN (SSH2 )?PUBLIC KEY/.test(e)?"this is \
a public key: pass the private one, which is the file without .pub":e.includes("PRIVATE KEY-----")?"this private key lacks its first or last line":$t(e)?"this i\
s a private key in bare base64: pass its file, with the lines BEGIN and END":/^\s*\{/.test(e)?"this is JSON, such as a JWK: export the key as PKCS #8":"this is \
not the content of a private key file of OpenSSH or PKCS #8. For a path, read the file first; for 32 raw bytes, call new Signer"}function Xc(e){let t=Lt(e);if(t&&
t[0]===48&&t.includes(0))return Yc(t);if(!t&&typeof e!="string")throw new TypeError("a private key is text or bytes: export a CryptoKey, KeyObject or JWK as PKC\
S #8");let n=Qt(e,"the key").replace(/\\[rn]/g,`
`);if(n.split(/BEGIN [A-Z ]{0,20}PRIVATE KEY/,3).length>2)throw new TypeError("this file has several private keys: pass one");let[,r,o]=/-----BEGIN ([A-Z ]{0,20})PRIVATE KEY-----([^]*?)-----END \1PRIVATE KEY-----/.
exec(n)??[];if(o===void 0)throw new TypeError(Ah(n));if(r==="ENCRYPTED ")throw new TypeError("this key of PKCS #8 has a passphrase: openssl pkey removes it from\
 a copy");let s=le(o.replace(/\s/g,""))??tt;if(r==="OPENSSH ")return Sh(s);if(r==="")return Yc(s);throw new TypeError(`this key has another type, such as RSA or\
 EC: ${li}`)}function Wc(e){let t=ft.getPublicKey(e),n=pn(4),r=M(n,n,Kt(go,t,M(e,t),tt)),o=Uint8Array.from({length:-r.length&7},(i,a)=>a+1);return`-----BEGIN OP\
ENSSH PRIVATE KEY-----
${Dt(M(cr,fi,Kt(Kt(go,t),M(r,o)))).replace(/.{1,70}/g,`$&
`)}-----END OPENSSH PRIVATE KEY-----
`}var Th=32,Oh=64,_h=e=>typeof e=="number"&&(e&255)===e,wo=class e{#t;constructor(t){j(arguments,1);let n=Array.isArray(t)&&[...t].every(_h)?t:Lt(t);if(n?.length!==
Un)throw new TypeError("new Signer takes 32 secret bytes, and no text: Signer.parse reads a key file");this.#t=Uint8Array.from(n),this.publicKey=Ve(ft.getPublicKey(
this.#t))}static generate(){return j(arguments,0),new e(pn(Un))}static parse(t){return j(arguments,1),new e(Xc(t))}export(){return j(arguments,0),Wc(this.#t)}sign(t){
j(arguments,1);let n=typeof t=="string"?t:Lt(t);if(n===null||typeof n=="string"&&!/^([0-9a-f]{2})*$/i.test(n))throw new TypeError("sign takes bytes");return ft.
sign(n,this.#t)}};function Qc(e,t){let{algorithm:n,type:r}=Object(e);if(n&&n.name!=="Ed25519")throw new TypeError("the signer's CryptoKey is not an Ed25519 key");
return!!n&&r===t}async function xo(e){let t=Object(e),{publicKey:n,privateKey:r}=t;if(!n||typeof t.sign!="function"&&!Qc(r,"private"))throw new TypeError("a sig\
ner is a Signer, a CryptoKeyPair, or an object with publicKey and sign: Signer.parse reads a key file");let o=Lt(Qc(n,"public")?await crypto.subtle.exportKey("r\
aw",n):n),s=Jt(o?.length===Th?Ve(o):n),i=async c=>typeof t.sign=="function"?t.sign(c):crypto.subtle.sign("Ed25519",r,c);async function a(c,f){let l=c.left>0&&await c.
wait(1/0,i(ws(f)));if(c.signal?.aborted)throw c.signal.reason;if(!l)throw new rt("the signer has not signed in time, so nothing was sent",{status:0,code:"unreac\
hable"});let u=Lt(l.value);if(u?.length!==Oh)throw new TypeError("the signer's sign did not return the 64 bytes of an Ed25519 signature, as a Uint8Array or an A\
rrayBuffer");if(t.sign!==wo.prototype.sign&&!qr(s.bytes,f,u))throw new TypeError("the signer's sign returned a signature that does not match its publicKey and t\
he data");return u}return{key:s,sign:a}}var Ih=4096,Nh=100;function Uh(e){let t=Number.isSafeInteger(e)||typeof e=="bigint"?String(e):e;if(typeof t!="string"||!/^[\w-]{1,64}$/.test(t))throw new TypeError(
"the id of an entry has 1 to 64 of a-z A-Z 0-9 - _");if($t(t))throw new TypeError("the id is a private key");return t}var Eo=e=>Jt(e).text,Bo={fresh:pe,signal:Qe},
ui={id:Uh,signal:Qe},Jc={from:bt(0),to:bt(1),since:Re,until:Re},tf=({from:e,to:t,since:n,until:r})=>Oe.of({from:e||void 0,to:t,since:n,until:r});function Rh({from:e,
to:t,since:n,until:r,last:o,offset:s,writer:i,changes:a,follow:c}){if([e,n,o,s].filter(Boolean).length>1)throw new TypeError("from, since, last and offset each \
say where to begin, and cannot be combined");if(o&&(t||r)&&!c)throw new TypeError("last counts from the end of the topic, so to and until need follow");if(i&&a)
throw new TypeError("writer and changes cannot be combined")}var Lh=(e,t)=>Object.defineProperties({...e},{value:{get(){throw new rt(`the value of entry ${e.number}\
 of the topic "${t}" is pruned: no node that was asked has it`,{status:410,code:"pruned"})}},toJSON:{value:()=>e}}),Ch=e=>({topic:e.string("topic"),digest:H(e.hex(
"digest",32)),outcome:e.string("outcome"),number:e.integer("number"),count:e.integer("count"),block:e.integer("block"),index:e.integer("index"),time:new Date(e.
integer("time"))});function vo(e){throw e instanceof re?new rt(e.message,{status:0,code:"unreachable"}):e}var So=class{#t;#e;constructor(t,n,r){if(typeof r!="st\
ring"||!ke(r))throw new TypeError('the name of a topic has up to 255 of a-z 0-9 / . - _ @ : +, and no part is empty, "." or ".."');this.#t=t,this.#e=n,this.name=
r}async append(t,n,r={}){j(arguments,3);let{ifCount:o,id:s,signal:i}=st(r,{ifCount:bt(0),...ui}),a=this.#t.call({signal:i});return this.#s(a,fo(t),await xo(n),o===
void 0?"":`if-count ${o}
`,"appended",s)}async setWriters(t,n,r={}){j(arguments,3);let{owner:o,ifVersion:s,id:i,signal:a}=st(r,{owner:Eo,ifVersion:bt(0),...ui}),c=this.#t.call({signal:a}),
f=t==="anybody",l=f?[]:(Array.isArray(t)?[...t]:[t]).flatMap(d=>Dr(d)),u=await xo(n),h={owner:o?Eo(o):u.key.text,anybody:f,writers:[...new Set(l.map(Ve))]};if(!zn(
h))throw new TypeError("a policy has an owner and up to 100 writers");return this.#o(c,h,u,s??(await this.#i(c,!0).catch(vo))?.version??0,i)}async transfer(t,n,r={}){
j(arguments,3);let{ifVersion:o,id:s,signal:i}=st(r,{ifVersion:bt(1),...ui}),a=this.#t.call({signal:i}),c={owner:Eo(t),writers:[],anybody:!1},f=await xo(n);if(!zn(
c))throw new TypeError("a policy has an owner");let u=(s&&!o?await this.#n(a,c.owner,f,s).catch(vo):null)??await this.#i(a,!0,o).catch(vo);if(u)return this.#o(a,
{...u,owner:c.owner},f,u.version,s);throw o?new rt(`the condition failed: the policy of the topic "${this.name}" has no version ${o}`,{status:409,code:"conditio\
n_failed"}):new rt(`there is no topic "${this.name}"`,{status:404,code:"not_found"})}async#n(t,n,r,o){for await(let{page:s}of this.#c(t,{changes:!0,last:Nh},{fresh:!0}))
for(let[i,{policy:a,digest:c}]of s.entries.entries()){let f=s.offset+i;if(a?.owner!==n)continue;let l=await this.#r(t,o,`if-version ${f}
`,M(ze(a)));if(H(G(r.key.bytes,l))===c)return{...a,version:f}}return null}async#r(t,n,r,o){return M(`abad-entry/v1
cluster ${await this.#t.confirmedID(t).catch(vo)}
topic ${this.name}
nonce ${n}
${r}
`,o)}#o(t,n,r,o,s){return this.#s(t,M(ze(n)),r,`if-version ${o}
`,"changed",s).catch(i=>{throw i instanceof de&&(i.ifVersion=o),i})}async#s(t,n,r,o,s,i=H(pn(16))){let a=this.#t,c=r.key.bytes,f=await this.#r(t,i,o,n),l=M(Uint8Array.
of(255),"abad-entry",c,await r.sign(t,f),f),u=Dt(l),h=H(G(c,f)),d=async(w,b,g)=>{let y=a.patience(b),E=M(JSON.stringify({entries:[u],after:g})),k=await a.request(
w,b,`/v1/topics?timeout=${y}ms`,Ih,{body:E,wait:y,headers:{"Content-Type":"application/json"}}),A=It(k,_=>Ch(new X(_.array("receipts")[0])));if(A.outcome==="pen\
ding")throw new $("it is not in a block yet");if(A.topic!==this.name||A.digest!==h||![s,"not_allowed","condition_failed"].includes(A.outcome))throw Bt("the rece\
ipt is not one for this entry");return A},p=await a.write(t,()=>i,{size:l.length,entry:!0},async w=>{let b=await d(w,t);return!a.several||!o&&b.outcome===s?b:a.
confirm(t.within(2*a.patience(t)),(g,y)=>d(g,y,b.block)).catch(g=>{throw a.needed>a.all.length?new de(i,g.message):new $(`its receipt is not confirmed: ${g.message}`)})});
if(this.#e.wrote(p.block),p.outcome===s)return p;let m=p.outcome==="not_allowed"?"this key is not allowed to write":"the condition failed";throw new rt(`${m}: t\
he count of the topic "${this.name}" is ${p.count}`,{status:409,code:p.outcome})}async*entries(t={}){j(arguments,1);let n={last:bt(1),offset:bt(0),writer:Nt(Eo),
changes:pe},{follow:r,fresh:o,signal:s,...i}=st(t,{...Jc,...n,follow:pe,...Bo});Rh({...i,follow:r});let{to:a,until:c,...f}=i,l=tf(i),u={follow:r,fresh:o,to:a,until:l.
until};for await(let{page:h}of this.#c(this.#t.call({signal:s}),f,u)){for(let d of h.entries)if(l.beyond(d)||(yield d,l.closedBy(d,!!f.changes)))return;if(c&&h.
end&&Number(h.signed?.time)>=l.until)return}}async last(t={}){j(arguments,1);let{fresh:n,signal:r}=st(t,Bo),[o=null]=(await this.#a(this.#t.call({signal:r}),{last:1},
n)).entries;return o?.pruned?Lh(o,this.name):o}async policy(t={}){j(arguments,1);let{fresh:n,signal:r}=st(t,Bo);return this.#i(this.#t.call({signal:r}),n)}async#i(t,n,r){
let{entries:o,offset:s}=await this.#a(t,{changes:!0,...r?{offset:r-1}:{last:1}},n),i=o[0]?.policy;return i?{...i,version:s+1}:null}async prove(t={}){j(arguments,
1);let{fresh:n,signal:r,...o}=st(t,{...Jc,...Bo}),{range:s}=tf(o),i=this.#t,a=await i.confirmedKey(i.call({signal:r})),c=await vs(s,(f,l)=>this.#c(i.call({signal:r}),
f,{fresh:n&&!f.changes,key:a,least:l,to:s.to}));return Ss(a,c,s),c}#c(t,n,r){return new yo(this.#t,this.#e,{...n,topic:this.name},r).read(t)}async#a(t,n,r){let{
value:o}=await this.#c(t,n,{fresh:r}).next();return o.page}};var ef=40<<20,nf=4096,hi=e=>({block:e.integer("block"),index:e.integer("index"),id:H(e.hex("id",16))});function Mh(e){try{return H(Jn(e).id)}catch(t){if(!(t instanceof
jt))throw t;return}}var rf=e=>typeof e=="object"&&e!==null?{at:Mt(ar(e))}:{id:ni(e)},fr={fresh:pe,signal:Qe},Dh={cluster:e=>e,urls:Nt(e=>{if(!Array.isArray(e))throw new TypeError(
"urls is an array of addresses");return Array.from(e,Gs)}),key:Nt(Rc),token:Nt(Lc),timeout(e){if(typeof e!="number"||!(e>0))throw new TypeError("timeout is a po\
sitive number of milliseconds");return e},ca(e){if(e&&!/-----BEGIN [A-Z0-9 ]*CERTIFICATE-----/.test(Qt(e,"ca")))throw new TypeError("ca has no certificate in PE\
M: pass the content of the file");return e?Qt(e,"ca"):void 0}},di=class{#t;#e;constructor(t,n=Ys){if(j(arguments,2),typeof n!="function")throw new TypeError("to\
o many arguments: all options are in one object");let{cluster:r,urls:o,key:s,token:i,timeout:a=6e4,ca:c}=st(t,Dh);if(c&&n===Ys)throw new TypeError("ca works onl\
y in Node.js: a browser has its own certificates");let f=r===void 0?void 0:Vs(r),l=o?.map(h=>f?.addresses.find(d=>d.url===h)??{url:h})??f?.addresses;if(!l?.length)
throw new TypeError("a client needs urls, or a cluster.toml whose nodes have an api");if(i&&l.some(({url:h})=>Uc(h)))throw new TypeError("a token requires https\
: over http, anyone on the network path could read it");let u=s??f?.key;this.key=u===void 0?void 0:ct(u).hex,this.#t=new ho(l,n,{...f,key:this.key,token:i,timeout:a}),
this.#e=new ao(this.#t)}async status(t={}){j(arguments,1);let{fresh:n,signal:r}=st(t,fr),o=this.#t,s=o.call({signal:r});return o.tour(s,async i=>(await o.status(
i,s,n)).document)}async newId(t={}){j(arguments,1);let n=this.#t.call(st(t,{signal:Qe}));return this.#t.tour(n,async(r,o)=>ri(o,this.#t.liars),{surveyed:!0})}async submit(t,n={}){
j(arguments,2);let{id:r,signal:o}=st(n,{id:ni,signal:Qe}),s=this.#t,i=s.call({signal:o}),a=fo(t),c=new Set,f=r??Mh(a)??"",l=async(u,h)=>{let d=s.patience(i),p={
"Content-Type":"application/octet-stream","Idempotency-Key":f,...h},m=It(await s.request(u,i,`/v1/values?timeout=${d}ms`,nf,{body:a,headers:p,wait:d}),hi);if(m.
id!==f||m.block===0)throw Bt("the receipt is not one for this value");return m};return s.write(i,()=>f,{size:a.length},async(u,h)=>{f||=ri(h,s.liars);try{return await l(
u)}catch(d){if(Xe(d,409)&&r===void 0)return l(u,{"Abad-Own-Id":"true"}).catch(p=>{throw p.unsent&&s.several&&(p.unsent=!1),p});if(Xe(d,409)&&s.several&&(await Promise.
all(s.all.map(m=>m===u?"other":this.#n(m,i,f,a)))).filter(m=>m==="other").length>s.liars)throw new de(f,d.message,d);if(Xe(d,410)){let p=await this.#n(u,i,f,a);
if(typeof p=="object")return p;if(p==="absent"&&c.add(u).size>=s.needed)throw new rt("the id has expired, and the log does not have the value: use a new id",d)}
throw d}})}async#n(t,n,r,o){let s;try{s=It(await this.#r(t,n,`/v1/values/${r}`,nf),hi);let i=It(await this.#t.request(t,n,`/v1/log/${Mt(s)}`,si),mo);return i.id!==
r?"unsure":Z(i.value,o)?{...s,id:r}:"other"}catch(i){return!s&&or(i)?"absent":"unsure"}}#r(t,n,r,o){return this.#t.request(t,n,r+"?fresh=true",o).catch(s=>{if(!Xe(
s,400))throw s;return this.#t.request(t,n,r,o)})}async get(t,n={}){j(arguments,2);let{fresh:r,signal:o}=st(n,fr);return(await this.#o(rf(t),this.key,this.#t.call(
{signal:o}),r))?.entry??null}async prove(t,n={}){j(arguments,2);let{fresh:r,signal:o}=st(n,fr),s=rf(t),i=this.#t.call({signal:o});return(await this.#o(s,await this.#t.
confirmedKey(i),i,r))?.document??null}#o({at:t,id:n},r,o,s){let i=this.#t,a=t?`/v1/log/${t}/proof`:`/v1/values/${n}/proof`,c=u=>u.then(h=>{new X(h);let d=r?$s(r,
h):It(h,p=>({...hi(p),value:p.base64("value")}));return v(t?Mt(d)===t:d.id===n,"value","the proof is of another value"),v(!t||!("indexProved"in d)||d.indexProved,
"index","only the block is proved, and not the index"),{document:h,entry:d}},h=>or(h)?null:Promise.reject(h)),f=(u,h)=>c(i.request(u,h,a+(s?"?fresh=true":""),ef));
if(s&&!r)return i.confirm(o,f,u=>u?Mt(u.entry)+H(G(u.entry.id,u.entry.value)):"");let l=new Set;return i.tour(o,async u=>{let h=await f(u,o)??(s||!i.several?null:
await c(this.#r(u,o,a,ef)));if(h||l.add(u).size>=i.needed)return h;throw new $(`it does not have the value, which ${i.needed} nodes must confirm`,{passing:!1})})}async*log(t={}){
j(arguments,1),yield*Vc(this.#t,st(t,{from:ar,follow:pe,...fr}))}topic(t){return j(arguments,1),new So(this.#t,this.#e,t)}async*topics(t="",n={}){if(j(arguments,
2),typeof t!="string"||!(ke(t)||ke(t+"a")))throw new TypeError("the prefix is not the beginning of a topic's name");yield*zc(this.#t,this.#e,t,st(n,fr))}};var qh="0.4.1";export{di as Client,ot as ProofError,rt as Refused,jt as Shut,wo as Signer,Te as TopicChecker,re as Unavailable,de as Unknown,vs as assembleTopic,Wt as bls12_381,
$u as certifies,ls as encodePairing,Gl as fingerprint,Ku as lockOf,Hu as openEnvelope,qu as openValue,Nr as randomScalar,Rl as ristretto255,Pu as sealTo,Du as sealValue,
hl as verifyAttestation,dl as verifyBeacon,ul as verifyDecision,Lr as verifyEras,ju as verifyText,Ss as verifyTopic,$s as verifyValue,qh as version};
