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
var rt=class extends Error{name="ProofError";otherSigner=!1;constructor(t,n){super(`step ${t}: ${n}`),this.step=t,this.reason=n}};function v(e,t,n){if(!e)throw new rt(
t,n)}var Le=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function Xt(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function Yr(e){if(!Number.isSafeInteger(e)||e<0)throw new Error(
"positive integer expected, got "+e)}function et(e,...t){if(!Xt(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("\
Uint8Array expected of length "+t+", got length="+e.length)}function Xr(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function Us(e,t){et(e);let n=t.outputLen;if(e.length<n)throw new Error("digestInto() expects output buffer of length at least "+n)}function Ce(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function Fn(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function ht(e,t){return e<<32-t|
e>>>t}var Rs=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",la=Array.from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function Z(e){
if(et(e),Rs)return e.toHex();let t="";for(let n=0;n<e.length;n++)t+=la[e[n]];return t}var re={_0:48,_9:57,A:65,F:70,a:97,f:102};function Ns(e){if(e>=re._0&&e<=re.
_9)return e-re._0;if(e>=re.A&&e<=re.F)return e-(re.A-10);if(e>=re.a&&e<=re.f)return e-(re.a-10)}function De(e){if(typeof e!="string")throw new Error("hex string\
 expected, got "+typeof e);if(Rs)return Uint8Array.fromHex(e);let t=e.length,n=t/2;if(t%2)throw new Error("hex string expected, got unpadded hex of length "+t);
let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=Ns(e.charCodeAt(s)),c=Ns(e.charCodeAt(s+1));if(i===void 0||c===void 0){let a=e[s]+e[s+1];throw new Error(
'hex string expected, got non-hex character "'+a+'" at index '+s)}r[o]=i*16+c}return r}function Wt(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function Wr(e){return typeof e=="string"&&(e=Wt(e)),et(e),e}function Y(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];et(o),t+=o.length}let n=new Uint8Array(t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),
o+=s.length}return n}var zn=class{};function Qr(e){let t=r=>e().update(Wr(r)).digest(),n=e();return t.outputLen=n.outputLen,t.blockLen=n.blockLen,t.create=()=>e(),t}function be(e=32){if(Le&&typeof Le.getRandomValues=="function")return Le.getRandomValues(new Uint8Array(e));if(Le&&typeof Le.randomBytes=="function")return Uint8Array.
from(Le.randomBytes(e));throw new Error("crypto.getRandomValues must be defined")}function ua(e,t,n,r){if(typeof e.setBigUint64=="function")return e.setBigUint64(t,n,r);let o=BigInt(32),s=BigInt(4294967295),i=Number(n>>o&s),c=Number(n&s),a=r?
4:0,f=r?0:4;e.setUint32(t+a,i,r),e.setUint32(t+f,c,r)}function Ls(e,t,n){return e&t^~e&n}function Cs(e,t,n){return e&t^e&n^t&n}var bn=class extends zn{constructor(t,n,r,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=t,this.outputLen=n,this.padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),
this.view=Fn(this.buffer)}update(t){Xr(this),t=Wr(t),et(t);let{view:n,buffer:r,blockLen:o}=this,s=t.length;for(let i=0;i<s;){let c=Math.min(o-this.pos,s-i);if(c===
o){let a=Fn(t);for(;o<=s-i;i+=o)this.process(a,i);continue}r.set(t.subarray(i,i+c),this.pos),this.pos+=c,i+=c,this.pos===o&&(this.process(n,0),this.pos=0)}return this.
length+=t.length,this.roundClean(),this}digestInto(t){Xr(this),Us(t,this),this.finished=!0;let{buffer:n,view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,Ce(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(r,0),i=0);for(let u=i;u<o;u++)n[u]=0;ua(r,o-8,BigInt(this.length*8),s),this.process(r,0);let c=Fn(t),
a=this.outputLen;if(a%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let f=a/4,l=this.get();if(f>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let u=0;u<f;u++)c.setUint32(4*u,l[u],s)}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.destroy(),
r}_cloneInto(t){t||(t=new this.constructor),t.set(...this.get());let{blockLen:n,buffer:r,length:o,finished:s,destroyed:i,pos:c}=this;return t.destroyed=i,t.finished=
s,t.length=o,t.pos=c,o%n&&t.buffer.set(r),t}clone(){return this._cloneInto()}},oe=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var lt=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var jn=BigInt(4294967295),Ds=BigInt(32);function da(e,t=!1){return t?{h:Number(e&jn),l:Number(e>>Ds&jn)}:{h:Number(e>>Ds&jn)|0,l:Number(e&jn)|0}}function Ms(e,t=!1){
let n=e.length,r=new Uint32Array(n),o=new Uint32Array(n);for(let s=0;s<n;s++){let{h:i,l:c}=da(e[s],t);[r[s],o[s]]=[i,c]}return[r,o]}var Jr=(e,t,n)=>e>>>n,to=(e,t,n)=>e<<32-n|t>>>n,Me=(e,t,n)=>e>>>n|t<<32-n,qe=(e,t,n)=>e<<32-n|t>>>n,gn=(e,t,n)=>e<<64-n|t>>>n-32,yn=(e,t,n)=>e>>>n-32|t<<64-n;function Qt(e,t,n,r){let o=(t>>>0)+(r>>>0);return{h:e+n+(o/2**32|0)|0,l:o|0}}var qs=(e,t,n)=>(e>>>0)+(t>>>0)+(n>>>0),Hs=(e,t,n,r)=>t+n+r+(e/2**32|0)|0,Ps=(e,t,n,r)=>(e>>>
0)+(t>>>0)+(n>>>0)+(r>>>0),$s=(e,t,n,r,o)=>t+n+r+o+(e/2**32|0)|0,Zs=(e,t,n,r,o)=>(e>>>0)+(t>>>0)+(n>>>0)+(r>>>0)+(o>>>0),Gs=(e,t,n,r,o,s)=>t+n+r+o+s+(e/2**32|0)|
0;var pa=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),ge=new Uint32Array(64),eo=class extends bn{constructor(t=32){super(64,t,8,!1),this.A=oe[0]|0,this.B=oe[1]|
0,this.C=oe[2]|0,this.D=oe[3]|0,this.E=oe[4]|0,this.F=oe[5]|0,this.G=oe[6]|0,this.H=oe[7]|0}get(){let{A:t,B:n,C:r,D:o,E:s,F:i,G:c,H:a}=this;return[t,n,r,o,s,i,c,
a]}set(t,n,r,o,s,i,c,a){this.A=t|0,this.B=n|0,this.C=r|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=c|0,this.H=a|0}process(t,n){for(let u=0;u<16;u++,n+=4)ge[u]=t.getUint32(
n,!1);for(let u=16;u<64;u++){let d=ge[u-15],h=ge[u-2],p=ht(d,7)^ht(d,18)^d>>>3,m=ht(h,17)^ht(h,19)^h>>>10;ge[u]=m+ge[u-7]+p+ge[u-16]|0}let{A:r,B:o,C:s,D:i,E:c,F:a,
G:f,H:l}=this;for(let u=0;u<64;u++){let d=ht(c,6)^ht(c,11)^ht(c,25),h=l+d+Ls(c,a,f)+pa[u]+ge[u]|0,m=(ht(r,2)^ht(r,13)^ht(r,22))+Cs(r,o,s)|0;l=f,f=a,a=c,c=i+h|0,
i=s,s=o,o=r,r=h+m|0}r=r+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,c=c+this.E|0,a=a+this.F|0,f=f+this.G|0,l=l+this.H|0,this.set(r,o,s,i,c,a,f,l)}roundClean(){
Ce(ge)}destroy(){this.set(0,0,0,0,0,0,0,0),Ce(this.buffer)}};var zs=Ms(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(e=>BigInt(e))),ma=zs[0],ba=zs[1],ye=new Uint32Array(80),we=new Uint32Array(
80),no=class extends bn{constructor(t=64){super(128,t,16,!1),this.Ah=lt[0]|0,this.Al=lt[1]|0,this.Bh=lt[2]|0,this.Bl=lt[3]|0,this.Ch=lt[4]|0,this.Cl=lt[5]|0,this.
Dh=lt[6]|0,this.Dl=lt[7]|0,this.Eh=lt[8]|0,this.El=lt[9]|0,this.Fh=lt[10]|0,this.Fl=lt[11]|0,this.Gh=lt[12]|0,this.Gl=lt[13]|0,this.Hh=lt[14]|0,this.Hl=lt[15]|0}get(){
let{Ah:t,Al:n,Bh:r,Bl:o,Ch:s,Cl:i,Dh:c,Dl:a,Eh:f,El:l,Fh:u,Fl:d,Gh:h,Gl:p,Hh:m,Hl:w}=this;return[t,n,r,o,s,i,c,a,f,l,u,d,h,p,m,w]}set(t,n,r,o,s,i,c,a,f,l,u,d,h,p,m,w){
this.Ah=t|0,this.Al=n|0,this.Bh=r|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=c|0,this.Dl=a|0,this.Eh=f|0,this.El=l|0,this.Fh=u|0,this.Fl=d|0,this.Gh=h|0,this.
Gl=p|0,this.Hh=m|0,this.Hl=w|0}process(t,n){for(let g=0;g<16;g++,n+=4)ye[g]=t.getUint32(n),we[g]=t.getUint32(n+=4);for(let g=16;g<80;g++){let x=ye[g-15]|0,A=we[g-
15]|0,T=Me(x,A,1)^Me(x,A,8)^Jr(x,A,7),_=qe(x,A,1)^qe(x,A,8)^to(x,A,7),U=ye[g-2]|0,B=we[g-2]|0,O=Me(U,B,19)^gn(U,B,61)^Jr(U,B,6),L=qe(U,B,19)^yn(U,B,61)^to(U,B,6),
I=Ps(_,L,we[g-7],we[g-16]),E=$s(I,T,O,ye[g-7],ye[g-16]);ye[g]=E|0,we[g]=I|0}let{Ah:r,Al:o,Bh:s,Bl:i,Ch:c,Cl:a,Dh:f,Dl:l,Eh:u,El:d,Fh:h,Fl:p,Gh:m,Gl:w,Hh:b,Hl:y}=this;
for(let g=0;g<80;g++){let x=Me(u,d,14)^Me(u,d,18)^gn(u,d,41),A=qe(u,d,14)^qe(u,d,18)^yn(u,d,41),T=u&h^~u&m,_=d&p^~d&w,U=Zs(y,A,_,ba[g],we[g]),B=Gs(U,b,x,T,ma[g],
ye[g]),O=U|0,L=Me(r,o,28)^gn(r,o,34)^gn(r,o,39),I=qe(r,o,28)^yn(r,o,34)^yn(r,o,39),E=r&s^r&c^s&c,S=o&i^o&a^i&a;b=m|0,y=w|0,m=h|0,w=p|0,h=u|0,p=d|0,{h:u,l:d}=Qt(
f|0,l|0,B|0,O|0),f=c|0,l=a|0,c=s|0,a=i|0,s=r|0,i=o|0;let N=qs(O,I,S);r=Hs(N,B,L,E),o=N|0}({h:r,l:o}=Qt(this.Ah|0,this.Al|0,r|0,o|0)),{h:s,l:i}=Qt(this.Bh|0,this.
Bl|0,s|0,i|0),{h:c,l:a}=Qt(this.Ch|0,this.Cl|0,c|0,a|0),{h:f,l}=Qt(this.Dh|0,this.Dl|0,f|0,l|0),{h:u,l:d}=Qt(this.Eh|0,this.El|0,u|0,d|0),{h,l:p}=Qt(this.Fh|0,this.
Fl|0,h|0,p|0),{h:m,l:w}=Qt(this.Gh|0,this.Gl|0,m|0,w|0),{h:b,l:y}=Qt(this.Hh|0,this.Hl|0,b|0,y|0),this.set(r,o,s,i,c,a,f,l,u,d,h,p,m,w,b,y)}roundClean(){Ce(ye,we)}destroy(){
Ce(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var wn=Qr(()=>new eo);var He=Qr(()=>new no);var oo=BigInt(0),Vn=BigInt(1);function Pe(e,t=""){if(typeof e!="boolean"){let n=t&&`"${t}"`;throw new Error(n+"expected boolean, got type="+typeof e)}return e}function xe(e,t,n=""){let r=Xt(
e),o=e?.length,s=t!==void 0;if(!r||s&&o!==t){let i=n&&`"${n}" `,c=s?` of length ${t}`:"",a=r?`length=${o}`:`type=${typeof e}`;throw new Error(i+"expected Uint8A\
rray"+c+", got "+a)}return e}function Fs(e){if(typeof e!="string")throw new Error("hex string expected, got "+typeof e);return e===""?oo:BigInt("0x"+e)}function pt(e){return Fs(Z(e))}function wt(e){
return et(e),Fs(Z(Uint8Array.from(e).reverse()))}function nt(e,t){return De(e.toString(16).padStart(t*2,"0"))}function so(e,t){return nt(e,t).reverse()}function tt(e,t,n){let r;if(typeof t=="string")try{r=De(t)}catch(s){throw new Error(e+" must be hex string or Uint8Array, cause: "+s)}else if(Xt(t))r=Uint8Array.
from(t);else throw new Error(e+" must be hex string or Uint8Array");let o=r.length;if(typeof n=="number"&&o!==n)throw new Error(e+" of length "+n+" expected, go\
t "+o);return r}function G(e,t){if(e.length!==t.length)return!1;let n=0;for(let r=0;r<e.length;r++)n|=e[r]^t[r];return n===0}function io(e){return Uint8Array.from(
e)}var ro=e=>typeof e=="bigint"&&oo<=e;function co(e,t,n){return ro(e)&&ro(t)&&ro(n)&&t<=e&&e<n}function Kn(e,t,n,r){if(!co(t,n,r))throw new Error("expected valid "+
e+": "+n+" <= n < "+r+", got "+t)}function se(e){let t;for(t=0;e>oo;e>>=Vn,t+=1);return t}function js(e,t){return e>>BigInt(t)&Vn}var Pt=e=>(Vn<<BigInt(e))-Vn;function Vs(e){return typeof e=="function"&&Number.isSafeInteger(e.outputLen)}function ie(e,t,n={}){if(!e||typeof e!="object")throw new Error("expected valid op\
tions object");function r(o,s,i){let c=e[o];if(i&&c===void 0)return;let a=typeof c;if(a!==s||c===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${a}`)}Object.entries(t).forEach(([o,s])=>r(o,s,!1)),Object.entries(n).forEach(([o,s])=>r(o,s,!0))}var Je=()=>{throw new Error("not implemented")};function Ee(e){
let t=new WeakMap;return(n,...r)=>{let o=t.get(n);if(o!==void 0)return o;let s=e(n,...r);return t.set(n,s),s}}var W=new Uint8Array,q=(...e)=>Y(...e.map(t=>typeof t=="string"?Wt(t):t)),z=(...e)=>wn(q(...e)),St=e=>new DataView(e.buffer,e.byteOffset,e.length);function Jt(e){
let t=new Uint8Array(8);return St(t).setBigUint64(0,BigInt(e)),t}function $t(e){try{return De(e)}catch{return null}}function te(e){let n="";for(let r=0;r<e.length;r+=
12288)n+=btoa(String.fromCharCode(...e.subarray(r,r+12288)));return n}var Ks=new Int8Array(128).fill(-1);[..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwx\
yz0123456789+/"].forEach((e,t)=>Ks[e.charCodeAt(0)]=t);function $e(e){if(e.length%4!==0)return null;let t=e.length-(e.endsWith("==")?2:e.endsWith("=")?1:0),n=new Uint8Array(
Math.floor(t*3/4));for(let r=0,o=0,s=0,i=0;r<t;r++){let c=Ks[e.charCodeAt(r)]??-1;if(c<0)return null;s=s<<6|c,(i+=6)>=8&&(n[o++]=s>>(i-=8))}return n}var ga=16<<20,Ws=65536,fo=0,Ys=1,ya=2,wa=4,xa=5,Ea=244,Ba=245,Qs=246,Xs=32,lo="a later format, which needs a newer checker",ao=class{at=0;constructor(t,n){this.
data=t,this.step=n}need(t,n){t||v(!1,this.step,`CBOR at byte ${this.at}: ${n}`)}accept(t){return this.data[this.at]!==t?!1:(this.at++,!0)}skip(t){this.need(t<=this.
data.length-this.at,"cut short"),this.at+=Number(t)}head(t){this.skip(1);let n=this.data[this.at-1],r=n&31;if(this.need(n>>5===t&&r<28,"wrong type"),r<24)return r;
let o=1<<r-24;this.skip(o);let s=0n;for(let i=this.at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer t\
han needed"),o===8?s:Number(s)}elements(t){let n=this.accept(Qs)?0:this.head(wa);return this.need(n<=t,"too many elements"),Number(n)}};function Tt(e,t,n){let r=new ao(
t,n);r.need(t.length<=ga,"more than 16 MiB");let o=e(r);return r.need(r.at===t.length,"bytes are left over"),o}var Be=e=>BigInt(e.head(fo)),Yn=e=>t=>{let n=t.head(
fo);return t.need(n<2**e,"a number is too large"),Number(n)};function Js(e){return e.accept(Ba)?!0:(e.need(e.accept(Ea),"wrong type"),!1)}function it(e){if(e.accept(
Qs))return W;let t=e.head(ya),n=e.at;return e.skip(t),e.data.subarray(n,e.at)}function mt(e){let t=it(e);return e.need(t.length===32,"a hash does not have 32 by\
tes"),t}function ti(e){let t=mt(e);return e.need(t.some(Boolean),"a hash is zero and not left out"),t}var Zt=(e,t=Ws)=>n=>{let r=[];for(let o=n.elements(t);o>0;o--)
r.push(e(n));return r};function ei(e){for(let t=e.elements(Ws);t>0;t--)e.need(e.head(e.data[e.at]>>5===Ys?Ys:fo)<2**63,"a number is too large")}var va=e=>!e||typeof e==
"object"&&"length"in e&&e.length===0;function At(e,t={}){let n=Object.entries(e);return r=>{let o=r.at,s={},i=Number(r.head(xa));return n.forEach(([c,a],f)=>{i>
0&&r.accept(c==="format"?Xs:f)?(i--,s[c]=a(r),c in t&&r.need(!va(s[c]),`${c} is empty and not left out`)):(c in t||r.need(!1,`${c} is missing`),s[c]=t[c])}),r.need(
i===0,r.data[r.at]===Xs?lo:"unknown key"),s.encoded=r.data.subarray(o,r.at),s}}var Qn=4096,Se=At({version:Yn(16),cluster:mt,era:Be,height:Be,previous:mt,time:Be,accepted:ei,root:mt,values:Be,roster:mt,next:ti,last:Js},{next:W,last:!1}),Jn=e=>q(
"abad/block/v1",z(e.encoded)),tr=({digest:e,skip:t})=>t.length===0?e:z(e,t),er=e=>z(Uint8Array.of(0),e),xn=(e,t)=>z(Uint8Array.of(1),e,t),ni=e=>2**(31-Math.clz32(
e-1));function Xn(e){if(e.length===1)return er(e[0]);let t=ni(e.length);return xn(Xn(e.slice(0,t)),Xn(e.slice(t)))}function Wn(e,t,n,r){if(n===1)return r.length===
0?er(e):null;if(r.length===0)return null;let o=ni(n),s=r[r.length-1],i=r.slice(0,-1),c=t<o?Wn(e,t,o,i):Wn(e,t-o,n-o,i);return c&&(t<o?xn(c,s):xn(s,c))}var xt=BigInt(0),ct=BigInt(1),Ze=BigInt(2),oi=BigInt(3),si=BigInt(4),ii=BigInt(5),Sa=BigInt(7),ci=BigInt(8),Aa=BigInt(9),ai=BigInt(16);function Q(e,t){let n=e%t;
return n>=xt?n:t+n}function Gt(e,t,n){let r=e;for(;t-- >xt;)r*=r,r%=n;return r}function ri(e,t){if(e===xt)throw new Error("invert: expected non-zero number");if(t<=xt)throw new Error(
"invert: expected positive modulus, got "+t);let n=Q(e,t),r=t,o=xt,s=ct,i=ct,c=xt;for(;n!==xt;){let f=r/n,l=r%n,u=o-i*f,d=s-c*f;r=n,n=l,o=i,s=c,i=u,c=d}if(r!==ct)
throw new Error("invert: does not exist");return Q(o,t)}function uo(e,t,n){if(!e.eql(e.sqr(t),n))throw new Error("Cannot find square root")}function fi(e,t){let n=(e.
ORDER+ct)/si,r=e.pow(t,n);return uo(e,r,t),r}function _a(e,t){let n=(e.ORDER-ii)/ci,r=e.mul(t,Ze),o=e.pow(r,n),s=e.mul(t,o),i=e.mul(e.mul(s,Ze),o),c=e.mul(s,e.sub(
i,e.ONE));return uo(e,c,t),c}function Ta(e){let t=Et(e),n=li(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+Sa)/ai;return(c,a)=>{let f=c.pow(a,i),l=c.mul(
f,r),u=c.mul(f,o),d=c.mul(f,s),h=c.eql(c.sqr(l),a),p=c.eql(c.sqr(u),a);f=c.cmov(f,l,h),l=c.cmov(d,u,p);let m=c.eql(c.sqr(l),a),w=c.cmov(f,l,m);return uo(c,w,a),
w}}function li(e){if(e<oi)throw new Error("sqrt is not defined for small field");let t=e-ct,n=0;for(;t%Ze===xt;)t/=Ze,n++;let r=Ze,o=Et(e);for(;En(o,r)===1;)if(r++>
1e3)throw new Error("Cannot find square root: probably non-prime P");if(n===1)return fi;let s=o.pow(r,t),i=(t+ct)/Ze;return function(a,f){if(a.is0(f))return f;if(En(
a,f)!==1)throw new Error("Cannot find square root");let l=n,u=a.mul(a.ONE,s),d=a.pow(f,t),h=a.pow(f,i);for(;!a.eql(d,a.ONE);){if(a.is0(d))return a.ZERO;let p=1,
m=a.sqr(d);for(;!a.eql(m,a.ONE);)if(p++,m=a.sqr(m),p===l)throw new Error("Cannot find square root");let w=ct<<BigInt(l-p-1),b=a.pow(u,w);l=p,u=a.sqr(b),d=a.mul(
d,u),h=a.mul(h,b)}return h}}function Oa(e){return e%si===oi?fi:e%ci===ii?_a:e%ai===Aa?Ta(e):li(e)}var ce=(e,t)=>(Q(e,t)&ct)===ct,ka=["create","isValid","is0","n\
eg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function nr(e){let t={ORDER:"bigint",MASK:"bigint",BYTES:"number",BITS:"\
number"},n=ka.reduce((r,o)=>(r[o]="function",r),t);return ie(e,n),e}function Bn(e,t,n){if(n<xt)throw new Error("invalid exponent, negatives unsupported");if(n===
xt)return e.ONE;if(n===ct)return t;let r=e.ONE,o=t;for(;n>xt;)n&ct&&(r=e.mul(r,o)),o=e.sqr(o),n>>=ct;return r}function Nt(e,t,n=!1){let r=new Array(t.length).fill(
n?e.ZERO:void 0),o=t.reduce((i,c,a)=>e.is0(c)?i:(r[a]=i,e.mul(i,c)),e.ONE),s=e.inv(o);return t.reduceRight((i,c,a)=>e.is0(c)?i:(r[a]=e.mul(i,r[a]),e.mul(i,c)),s),
r}function En(e,t){let n=(e.ORDER-ct)/Ze,r=e.pow(t,n),o=e.eql(r,e.ONE),s=e.eql(r,e.ZERO),i=e.eql(r,e.neg(e.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function ho(e,t){t!==void 0&&Yr(t);let n=t!==void 0?t:e.toString(2).length,r=Math.ceil(n/8);return{nBitLength:n,nByteLength:r}}function Et(e,t,n=!1,r={}){if(e<=
xt)throw new Error("invalid field: expected ORDER > 0, got "+e);let o,s,i=!1,c;if(typeof t=="object"&&t!=null){if(r.sqrt||n)throw new Error("cannot specify opts\
 in two arguments");let d=t;d.BITS&&(o=d.BITS),d.sqrt&&(s=d.sqrt),typeof d.isLE=="boolean"&&(n=d.isLE),typeof d.modFromBytes=="boolean"&&(i=d.modFromBytes),c=d.
allowedLengths}else typeof t=="number"&&(o=t),r.sqrt&&(s=r.sqrt);let{nBitLength:a,nByteLength:f}=ho(e,o);if(f>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,u=Object.freeze({ORDER:e,isLE:n,BITS:a,BYTES:f,MASK:Pt(a),ZERO:xt,ONE:ct,allowedLengths:c,create:d=>Q(d,e),isValid:d=>{if(typeof d!="\
bigint")throw new Error("invalid field element: expected bigint, got "+typeof d);return xt<=d&&d<e},is0:d=>d===xt,isValidNot0:d=>!u.is0(d)&&u.isValid(d),isOdd:d=>(d&
ct)===ct,neg:d=>Q(-d,e),eql:(d,h)=>d===h,sqr:d=>Q(d*d,e),add:(d,h)=>Q(d+h,e),sub:(d,h)=>Q(d-h,e),mul:(d,h)=>Q(d*h,e),pow:(d,h)=>Bn(u,d,h),div:(d,h)=>Q(d*ri(h,e),
e),sqrN:d=>d*d,addN:(d,h)=>d+h,subN:(d,h)=>d-h,mulN:(d,h)=>d*h,inv:d=>ri(d,e),sqrt:s||(d=>(l||(l=Oa(e)),l(u,d))),toBytes:d=>n?so(d,f):nt(d,f),fromBytes:(d,h=!0)=>{
if(c){if(!c.includes(d.length)||d.length>f)throw new Error("Field.fromBytes: expected "+c+" bytes, got "+d.length);let m=new Uint8Array(f);m.set(d,n?0:m.length-
d.length),d=m}if(d.length!==f)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+d.length);let p=n?wt(d):pt(d);if(i&&(p=Q(p,e)),!h&&!u.isValid(p))throw new Error(
"invalid field element: outside of range 0..ORDER");return p},invertBatch:d=>Nt(u,d),cmov:(d,h,p)=>p?h:d});return Object.freeze(u)}function ui(e){if(typeof e!="bigint")throw new Error("field order must be bigint");let t=e.toString(2).length;return Math.ceil(t/8)}function rr(e){let t=ui(e);return t+
Math.ceil(t/2)}function po(e,t,n=!1){let r=e.length,o=ui(t),s=rr(t);if(r<16||r<s||r>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+r);let i=n?wt(
e):pt(e),c=Q(i,t-ct)+ct;return n?so(c,o):nt(c,o)}var tn=BigInt(0),Ge=BigInt(1);function vn(e,t){let n=t.negate();return e?n:t}function Ut(e,t){let n=Nt(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(
n[o])))}function mi(e,t){if(!Number.isSafeInteger(e)||e<=0||e>t)throw new Error("invalid window size, expected [1.."+t+"], got W="+e)}function mo(e,t){mi(e,t);let n=Math.
ceil(t/e)+1,r=2**(e-1),o=2**e,s=Pt(e),i=BigInt(e);return{windows:n,windowSize:r,mask:s,maxNumber:o,shiftBy:i}}function di(e,t,n){let{windowSize:r,mask:o,maxNumber:s,
shiftBy:i}=n,c=Number(e&o),a=e>>i;c>r&&(c-=s,a+=Ge);let f=t*r,l=f+Math.abs(c)-1,u=c===0,d=c<0,h=t%2!==0;return{nextN:a,offset:l,isZero:u,isNeg:d,isNegF:h,offsetF:f}}
function Na(e,t){if(!Array.isArray(e))throw new Error("array expected");e.forEach((n,r)=>{if(!(n instanceof t))throw new Error("invalid point at index "+r)})}function Ua(e,t){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((n,r)=>{if(!t.isValid(n))throw new Error("invalid scalar at index "+r)})}var bo=new WeakMap,
bi=new WeakMap;function go(e){return bi.get(e)||1}function hi(e){if(e!==tn)throw new Error("invalid wNAF")}var en=class{constructor(t,n){this.BASE=t.BASE,this.ZERO=
t.ZERO,this.Fn=t.Fn,this.bits=n}_unsafeLadder(t,n,r=this.ZERO){let o=t;for(;n>tn;)n&Ge&&(r=r.add(o)),o=o.double(),n>>=Ge;return r}precomputeWindow(t,n){let{windows:r,
windowSize:o}=mo(n,this.bits),s=[],i=t,c=i;for(let a=0;a<r;a++){c=i,s.push(c);for(let f=1;f<o;f++)c=c.add(i),s.push(c);i=c.double()}return s}wNAF(t,n,r){if(!this.
Fn.isValid(r))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=mo(t,this.bits);for(let c=0;c<i.windows;c++){let{nextN:a,offset:f,isZero:l,isNeg:u,
isNegF:d,offsetF:h}=di(r,c,i);r=a,l?s=s.add(vn(d,n[h])):o=o.add(vn(u,n[f]))}return hi(r),{p:o,f:s}}wNAFUnsafe(t,n,r,o=this.ZERO){let s=mo(t,this.bits);for(let i=0;i<
s.windows&&r!==tn;i++){let{nextN:c,offset:a,isZero:f,isNeg:l}=di(r,i,s);if(r=c,!f){let u=n[a];o=o.add(l?u.negate():u)}}return hi(r),o}getPrecomputes(t,n,r){let o=bo.
get(n);return o||(o=this.precomputeWindow(n,t),t!==1&&(typeof r=="function"&&(o=r(o)),bo.set(n,o))),o}cached(t,n,r){let o=go(t);return this.wNAF(o,this.getPrecomputes(
o,t,r),n)}unsafe(t,n,r,o){let s=go(t);return s===1?this._unsafeLadder(t,n,o):this.wNAFUnsafe(s,this.getPrecomputes(s,t,r),n,o)}createCache(t,n){mi(n,this.bits),
bi.set(t,n),bo.delete(t)}hasCache(t){return go(t)!==1}};function gi(e,t,n,r){let o=t,s=e.ZERO,i=e.ZERO;for(;n>tn||r>tn;)n&Ge&&(s=s.add(o)),r&Ge&&(i=i.add(o)),o=
o.double(),n>>=Ge,r>>=Ge;return{p1:s,p2:i}}function nn(e,t,n,r){Na(n,e),Ua(r,t);let o=n.length,s=r.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=e.ZERO,c=se(BigInt(o)),a=1;c>12?a=c-3:c>4?a=c-2:c>0&&(a=2);let f=Pt(a),l=new Array(Number(f)+1).fill(i),u=Math.floor((t.BITS-1)/
a)*a,d=i;for(let h=u;h>=0;h-=a){l.fill(i);for(let m=0;m<s;m++){let w=r[m],b=Number(w>>BigInt(h)&f);l[b]=l[b].add(n[m])}let p=i;for(let m=l.length-1,w=i;m>0;m--)
w=w.add(l[m]),p=p.add(w);if(d=d.add(p),h!==0)for(let m=0;m<a;m++)d=d.double()}return d}function pi(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return nr(t),t}else return Et(e,{isLE:n})}function or(e,t,n={},r){
if(r===void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);for(let a of["p","n","h"]){let f=t[a];if(!(typeof f==
"bigint"&&f>tn))throw new Error(`CURVE.${a} must be positive bigint`)}let o=pi(t.p,n.Fp,r),s=pi(t.n,n.Fn,r),c=["Gx","Gy","a",e==="weierstrass"?"b":"d"];for(let a of c)
if(!o.isValid(t[a]))throw new Error(`CURVE.${a} must be valid field element of CURVE.Fp`);return t=Object.freeze(Object.assign({},t)),{CURVE:t,Fp:o,Fn:s}}var Ra=pt;function Ae(e,t){if(Sn(e),Sn(t),e<0||e>=1<<8*t)throw new Error("invalid I2OSP input: "+e);let n=Array.from({length:t}).fill(0);for(let r=t-1;r>=0;r--)
n[r]=e&255,e>>>=8;return new Uint8Array(n)}function La(e,t){let n=new Uint8Array(e.length);for(let r=0;r<e.length;r++)n[r]=e[r]^t[r];return n}function Sn(e){if(!Number.
isSafeInteger(e))throw new Error("number expected")}function yi(e){if(!Xt(e)&&typeof e!="string")throw new Error("DST must be Uint8Array or string");return typeof e==
"string"?Wt(e):e}function Ca(e,t,n,r){et(e),Sn(n),t=yi(t),t.length>255&&(t=r(Y(Wt("H2C-OVERSIZE-DST-"),t)));let{outputLen:o,blockLen:s}=r,i=Math.ceil(n/o);if(n>
65535||i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let c=Y(t,Ae(t.length,1)),a=Ae(0,s),f=Ae(n,2),l=new Array(i),u=r(Y(a,e,f,Ae(0,1),c));l[0]=
r(Y(u,Ae(1,1),c));for(let h=1;h<=i;h++){let p=[La(u,l[h-1]),Ae(h+1,1),c];l[h]=r(Y(...p))}return Y(...l).slice(0,n)}function Da(e,t,n,r,o){if(et(e),Sn(n),t=yi(t),
t.length>255){let s=Math.ceil(2*r/8);t=o.create({dkLen:s}).update(Wt("H2C-OVERSIZE-DST-")).update(t).digest()}if(n>65535||t.length>255)throw new Error("expand_m\
essage_xof: invalid lenInBytes");return o.create({dkLen:n}).update(e).update(Ae(n,2)).update(t).update(Ae(t.length,1)).digest()}function yo(e,t,n){ie(n,{p:"bigi\
nt",m:"number",k:"number",hash:"function"});let{p:r,k:o,m:s,hash:i,expand:c,DST:a}=n;if(!Vs(n.hash))throw new Error("expected valid hash");et(e),Sn(t);let f=r.toString(
2).length,l=Math.ceil((f+o)/8),u=t*s*l,d;if(c==="xmd")d=Ca(e,a,u,i);else if(c==="xof")d=Da(e,a,u,o,i);else if(c==="_internal_pass")d=e;else throw new Error('exp\
and must be "xmd" or "xof"');let h=new Array(t);for(let p=0;p<t;p++){let m=new Array(s);for(let w=0;w<s;w++){let b=l*(w+p*s),y=d.subarray(b,b+l);m[w]=Q(Ra(y),r)}
h[p]=m}return h}function wo(e,t){let n=t.map(r=>Array.from(r).reverse());return(r,o)=>{let[s,i,c,a]=n.map(u=>u.reduce((d,h)=>e.add(e.mul(d,r),h))),[f,l]=Nt(e,[i,
a],!0);return r=e.mul(s,f),o=e.mul(o,e.mul(c,l)),{x:r,y:o}}}var Ma=Wt("HashToScalar-");function xo(e,t,n){if(typeof t!="function")throw new Error("mapToCurve() \
must be defined");function r(s){return e.fromAffine(t(s))}function o(s){let i=s.clearCofactor();return i.equals(e.ZERO)?e.ZERO:(i.assertValidity(),i)}return{defaults:n,
hashToCurve(s,i){let c=Object.assign({},n,i),a=yo(s,2,c),f=r(a[0]),l=r(a[1]);return o(f.add(l))},encodeToCurve(s,i){let c=n.encodeDST?{DST:n.encodeDST}:{},a=Object.
assign({},n,c,i),f=yo(s,1,a),l=r(f[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(r(s))},hashToScalar(s,i){let c=e.Fn.ORDER,a=Object.assign({},n,{p:c,m:1,DST:Ma},i);return yo(s,1,
a)[0][0]}}}var wi=(e,t)=>(e+(e>=0?t:-t)/ae)/t;function qa(e,t,n){let[[r,o],[s,i]]=t,c=wi(i*e,n),a=wi(-o*e,n),f=e-c*r-a*s,l=-c*o-a*i,u=f<ze,d=l<ze;u&&(f=-f),d&&(l=-l);let h=Pt(
Math.ceil(se(n)/2))+Bt;if(f<ze||f>=h||l<ze||l>=h)throw new Error("splitScalar (endomorphism): failed, k="+e);return{k1neg:u,k1:f,k2neg:d,k2:l}}var ze=BigInt(0),Bt=BigInt(1),ae=BigInt(2),rn=BigInt(3),Eo=BigInt(4);function An(e,t){let{BYTES:n}=e,r;if(typeof t=="bigint")r=t;else{let o=tt("private key",t);
try{r=e.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${n}, got ${typeof t}`)}}if(!e.isValidNot0(r))throw new Error("invalid pr\
ivate key: out of range [1..N-1]");return r}function Ha(e,t={}){let n=or("weierstrass",e,t),{Fp:r,Fn:o}=n,s=n.CURVE,{h:i,n:c}=s;ie(t,{},{allowInfinityPoint:"boo\
lean",clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:a}=t;if(a&&(!r.
is0(s.a)||typeof a.beta!="bigint"||!Array.isArray(a.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let f=Za(r,o);function l(){
if(!r.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function u(I,E,S){let{x:N,y:M}=E.toAffine(),F=r.toBytes(N);if(Pe(S,"is\
Compressed"),S){l();let k=!r.isOdd(M);return Y(Pa(k),F)}else return Y(Uint8Array.of(4),F,r.toBytes(M))}function d(I){xe(I,void 0,"Point");let{publicKey:E,publicKeyUncompressed:S}=f,
N=I.length,M=I[0],F=I.subarray(1);if(N===E&&(M===2||M===3)){let k=r.fromBytes(F);if(!r.isValid(k))throw new Error("bad point: is not on curve, wrong x");let R=m(
k),C;try{C=r.sqrt(R)}catch(ft){let st=ft instanceof Error?": "+ft.message:"";throw new Error("bad point: is not on curve, sqrt error"+st)}l();let P=r.isOdd(C);return(M&
1)===1!==P&&(C=r.neg(C)),{x:k,y:C}}else if(N===S&&M===4){let k=r.BYTES,R=r.fromBytes(F.subarray(0,k)),C=r.fromBytes(F.subarray(k,k*2));if(!w(R,C))throw new Error(
"bad point: is not on curve");return{x:R,y:C}}else throw new Error(`bad point: got length ${N}, expected compressed=${E} or uncompressed=${S}`)}let h=t.toBytes||
u,p=t.fromBytes||d;function m(I){let E=r.sqr(I),S=r.mul(E,I);return r.add(r.add(S,r.mul(I,s.a)),s.b)}function w(I,E){let S=r.sqr(E),N=m(I);return r.eql(S,N)}if(!w(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let b=r.mul(r.pow(s.a,rn),Eo),y=r.mul(r.sqr(s.b),BigInt(27));if(r.is0(r.add(b,y)))throw new Error(
"bad curve params: a or b");function g(I,E,S=!1){if(!r.isValid(E)||S&&r.is0(E))throw new Error(`bad point coordinate ${I}`);return E}function x(I){if(!(I instanceof
B))throw new Error("ProjectivePoint expected")}function A(I){if(!a||!a.basises)throw new Error("no endo");return qa(I,a.basises,o.ORDER)}let T=Ee((I,E)=>{let{X:S,
Y:N,Z:M}=I;if(r.eql(M,r.ONE))return{x:S,y:N};let F=I.is0();E==null&&(E=F?r.ONE:r.inv(M));let k=r.mul(S,E),R=r.mul(N,E),C=r.mul(M,E);if(F)return{x:r.ZERO,y:r.ZERO};
if(!r.eql(C,r.ONE))throw new Error("invZ was invalid");return{x:k,y:R}}),_=Ee(I=>{if(I.is0()){if(t.allowInfinityPoint&&!r.is0(I.Y))return;throw new Error("bad p\
oint: ZERO")}let{x:E,y:S}=I.toAffine();if(!r.isValid(E)||!r.isValid(S))throw new Error("bad point: x or y not field elements");if(!w(E,S))throw new Error("bad p\
oint: equation left != right");if(!I.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function U(I,E,S,N,M){return S=new B(r.
mul(S.X,I),S.Y,S.Z),E=vn(N,E),S=vn(M,S),E.add(S)}class B{constructor(E,S,N){this.X=g("x",E),this.Y=g("y",S,!0),this.Z=g("z",N),Object.freeze(this)}static CURVE(){
return s}static fromAffine(E){let{x:S,y:N}=E||{};if(!E||!r.isValid(S)||!r.isValid(N))throw new Error("invalid affine point");if(E instanceof B)throw new Error("\
projective point not allowed");return r.is0(S)&&r.is0(N)?B.ZERO:new B(S,N,r.ONE)}static fromBytes(E){let S=B.fromAffine(p(xe(E,void 0,"point")));return S.assertValidity(),
S}static fromHex(E){return B.fromBytes(tt("pointHex",E))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=8,S=!0){return L.createCache(
this,E),S||this.multiply(rn),this}assertValidity(){_(this)}hasEvenY(){let{y:E}=this.toAffine();if(!r.isOdd)throw new Error("Field doesn't support isOdd");return!r.
isOdd(E)}equals(E){x(E);let{X:S,Y:N,Z:M}=this,{X:F,Y:k,Z:R}=E,C=r.eql(r.mul(S,R),r.mul(F,M)),P=r.eql(r.mul(N,R),r.mul(k,M));return C&&P}negate(){return new B(this.
X,r.neg(this.Y),this.Z)}double(){let{a:E,b:S}=s,N=r.mul(S,rn),{X:M,Y:F,Z:k}=this,R=r.ZERO,C=r.ZERO,P=r.ZERO,$=r.mul(M,M),ft=r.mul(F,F),st=r.mul(k,k),X=r.mul(M,F);
return X=r.add(X,X),P=r.mul(M,k),P=r.add(P,P),R=r.mul(E,P),C=r.mul(N,st),C=r.add(R,C),R=r.sub(ft,C),C=r.add(ft,C),C=r.mul(R,C),R=r.mul(X,R),P=r.mul(N,P),st=r.mul(
E,st),X=r.sub($,st),X=r.mul(E,X),X=r.add(X,P),P=r.add($,$),$=r.add(P,$),$=r.add($,st),$=r.mul($,X),C=r.add(C,$),st=r.mul(F,k),st=r.add(st,st),$=r.mul(st,X),R=r.
sub(R,$),P=r.mul(st,ft),P=r.add(P,P),P=r.add(P,P),new B(R,C,P)}add(E){x(E);let{X:S,Y:N,Z:M}=this,{X:F,Y:k,Z:R}=E,C=r.ZERO,P=r.ZERO,$=r.ZERO,ft=s.a,st=r.mul(s.b,
rn),X=r.mul(S,F),qt=r.mul(N,k),Ht=r.mul(M,R),Qe=r.add(S,N),yt=r.add(F,k);Qe=r.mul(Qe,yt),yt=r.add(X,qt),Qe=r.sub(Qe,yt),yt=r.add(S,M);let Yt=r.add(F,R);return yt=
r.mul(yt,Yt),Yt=r.add(X,Ht),yt=r.sub(yt,Yt),Yt=r.add(N,M),C=r.add(k,R),Yt=r.mul(Yt,C),C=r.add(qt,Ht),Yt=r.sub(Yt,C),$=r.mul(ft,yt),C=r.mul(st,Ht),$=r.add(C,$),C=
r.sub(qt,$),$=r.add(qt,$),P=r.mul(C,$),qt=r.add(X,X),qt=r.add(qt,X),Ht=r.mul(ft,Ht),yt=r.mul(st,yt),qt=r.add(qt,Ht),Ht=r.sub(X,Ht),Ht=r.mul(ft,Ht),yt=r.add(yt,Ht),
X=r.mul(qt,yt),P=r.add(P,X),X=r.mul(Yt,yt),C=r.mul(Qe,C),C=r.sub(C,X),X=r.mul(Qe,qt),$=r.mul(Yt,$),$=r.add($,X),new B(C,P,$)}subtract(E){return this.add(E.negate())}is0(){
return this.equals(B.ZERO)}multiply(E){let{endo:S}=t;if(!o.isValidNot0(E))throw new Error("invalid scalar: out of range");let N,M,F=k=>L.cached(this,k,R=>Ut(B,R));
if(S){let{k1neg:k,k1:R,k2neg:C,k2:P}=A(E),{p:$,f:ft}=F(R),{p:st,f:X}=F(P);M=ft.add(X),N=U(S.beta,$,st,k,C)}else{let{p:k,f:R}=F(E);N=k,M=R}return Ut(B,[N,M])[0]}multiplyUnsafe(E){
let{endo:S}=t,N=this;if(!o.isValid(E))throw new Error("invalid scalar: out of range");if(E===ze||N.is0())return B.ZERO;if(E===Bt)return N;if(L.hasCache(this))return this.
multiply(E);if(S){let{k1neg:M,k1:F,k2neg:k,k2:R}=A(E),{p1:C,p2:P}=gi(B,N,F,R);return U(S.beta,C,P,M,k)}else return L.unsafe(N,E)}multiplyAndAddUnsafe(E,S,N){let M=this.
multiplyUnsafe(S).add(E.multiplyUnsafe(N));return M.is0()?void 0:M}toAffine(E){return T(this,E)}isTorsionFree(){let{isTorsionFree:E}=t;return i===Bt?!0:E?E(B,this):
L.unsafe(this,c).is0()}clearCofactor(){let{clearCofactor:E}=t;return i===Bt?this:E?E(B,this):this.multiplyUnsafe(i)}isSmallOrder(){return this.multiplyUnsafe(i).
is0()}toBytes(E=!0){return Pe(E,"isCompressed"),this.assertValidity(),h(B,this,E)}toHex(E=!0){return Z(this.toBytes(E))}toString(){return`<Point ${this.is0()?"Z\
ERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.Z}toRawBytes(E=!0){return this.toBytes(E)}_setWindowSize(E){this.precompute(
E)}static normalizeZ(E){return Ut(B,E)}static msm(E,S){return nn(B,o,E,S)}static fromPrivateKey(E){return B.BASE.multiply(An(o,E))}}B.BASE=new B(s.Gx,s.Gy,r.ONE),
B.ZERO=new B(r.ZERO,r.ONE,r.ZERO),B.Fp=r,B.Fn=o;let O=o.BITS,L=new en(B,t.endo?Math.ceil(O/2):O);return B.BASE.precompute(8),B}function Pa(e){return Uint8Array.
of(e?2:3)}function $a(e,t){let n=e.ORDER,r=ze;for(let p=n-Bt;p%ae===ze;p/=ae)r+=Bt;let o=r,s=ae<<o-Bt-Bt,i=s*ae,c=(n-Bt)/i,a=(c-Bt)/ae,f=i-Bt,l=s,u=e.pow(t,c),d=e.
pow(t,(c+Bt)/ae),h=(p,m)=>{let w=u,b=e.pow(m,f),y=e.sqr(b);y=e.mul(y,m);let g=e.mul(p,y);g=e.pow(g,a),g=e.mul(g,b),b=e.mul(g,m),y=e.mul(g,p);let x=e.mul(y,b);g=
e.pow(x,l);let A=e.eql(g,e.ONE);b=e.mul(y,d),g=e.mul(x,w),y=e.cmov(b,y,A),x=e.cmov(g,x,A);for(let T=o;T>Bt;T--){let _=T-ae;_=ae<<_-Bt;let U=e.pow(x,_),B=e.eql(U,
e.ONE);b=e.mul(y,w),w=e.mul(w,w),U=e.mul(x,w),y=e.cmov(b,y,B),x=e.cmov(U,x,B)}return{isValid:A,value:y}};if(e.ORDER%Eo===rn){let p=(e.ORDER-rn)/Eo,m=e.sqrt(e.neg(
t));h=(w,b)=>{let y=e.sqr(b),g=e.mul(w,b);y=e.mul(y,g);let x=e.pow(y,p);x=e.mul(x,g);let A=e.mul(x,m),T=e.mul(e.sqr(x),b),_=e.eql(T,w),U=e.cmov(A,x,_);return{isValid:_,
value:U}}}return h}function Bo(e,t){nr(e);let{A:n,B:r,Z:o}=t;if(!e.isValid(n)||!e.isValid(r)||!e.isValid(o))throw new Error("mapToCurveSimpleSWU: invalid opts");
let s=$a(e,o);if(!e.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let c,a,f,l,u,d,h,p;c=e.sqr(i),c=e.mul(c,o),a=e.sqr(c),a=e.add(a,c),f=e.add(
a,e.ONE),f=e.mul(f,r),l=e.cmov(o,e.neg(a),!e.eql(a,e.ZERO)),l=e.mul(l,n),a=e.sqr(f),d=e.sqr(l),u=e.mul(d,n),a=e.add(a,u),a=e.mul(a,f),d=e.mul(d,l),u=e.mul(d,r),
a=e.add(a,u),h=e.mul(c,f);let{isValid:m,value:w}=s(a,d);p=e.mul(c,i),p=e.mul(p,w),h=e.cmov(h,f,m),p=e.cmov(p,w,m);let b=e.isOdd(i)===e.isOdd(p);p=e.cmov(e.neg(p),
p,b);let y=Nt(e,[l],!0)[0];return h=e.mul(h,y),{x:h,y:p}}}function Za(e,t){return{secretKey:t.BYTES,publicKey:1+e.BYTES,publicKeyUncompressed:1+2*e.BYTES,publicKeyHasPrefix:!0,
signature:2*t.BYTES}}function vo(e){let{CURVE:t,curveOpts:n}=Ga(e),r=Ha(t,n);return Fa(e,r)}function Ga(e){let t={a:e.a,b:e.b,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},n=e.Fp,r=e.allowedPrivateKeyLengths?
Array.from(new Set(e.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=Et(t.n,{BITS:e.nBitLength,allowedLengths:r,modFromBytes:e.wrapPrivateKey}),s={Fp:n,
Fn:o,allowInfinityPoint:e.allowInfinityPoint,endo:e.endo,isTorsionFree:e.isTorsionFree,clearCofactor:e.clearCofactor,fromBytes:e.fromBytes,toBytes:e.toBytes};return{
CURVE:t,curveOpts:s}}function za(e,t,n){function r(o){let s=e.sqr(o),i=e.mul(s,o);return e.add(e.add(i,e.mul(o,t)),n)}return r}function Fa(e,t){let{Fp:n,Fn:r}=t;function o(i){return co(
i,Bt,r.ORDER)}let s=za(n,e.a,e.b);return Object.assign({},{CURVE:e,Point:t,ProjectivePoint:t,normPrivateKeyToScalar:i=>An(r,i),weierstrassEquation:s,isWithinCurveOrder:o})}var ja=BigInt(0),sr=BigInt(1),xi=BigInt(2),on=BigInt(3);function Va(e){let t=[];for(;e>sr;e>>=sr)(e&sr)===ja?t.unshift(0):(e&on)===on?(t.unshift(-1),e+=sr):t.unshift(
1);return t}function So(e){if(!Array.isArray(e)||e.length===0)throw new Error("expected non-empty array")}function Ka(e,t,n,r){let{Fp2:o,Fp12:s}=e,{twistType:i,
ateLoopSize:c,xNegative:a,postPrecompute:f}=r,l;if(i==="multiplicative")l=(g,x,A,T,_,U)=>s.mul014(T,g,o.mul(x,_),o.mul(A,U));else if(i==="divisive")l=(g,x,A,T,_,U)=>s.
mul034(T,o.mul(A,U),o.mul(x,_),g);else throw new Error("bls: unknown twist type");let u=o.div(o.ONE,o.mul(o.ONE,xi));function d(g,x,A,T){let _=o.sqr(A),U=o.sqr(
T),B=o.mulByB(o.mul(U,on)),O=o.mul(B,on),L=o.sub(o.sub(o.sqr(o.add(A,T)),U),_),I=o.sub(B,_),E=o.mul(o.sqr(x),on),S=o.neg(L);return g.push([I,E,S]),x=o.mul(o.mul(
o.mul(o.sub(_,O),x),A),u),A=o.sub(o.sqr(o.mul(o.add(_,O),u)),o.mul(o.sqr(B),on)),T=o.mul(_,L),{Rx:x,Ry:A,Rz:T}}function h(g,x,A,T,_,U){let B=o.sub(A,o.mul(U,T)),
O=o.sub(x,o.mul(_,T)),L=o.sub(o.mul(B,_),o.mul(O,U)),I=o.neg(B),E=O;g.push([L,I,E]);let S=o.sqr(O),N=o.mul(S,O),M=o.mul(S,x),F=o.add(o.sub(N,o.mul(M,xi)),o.mul(
o.sqr(B),T));return x=o.mul(O,F),A=o.sub(o.mul(o.sub(M,F),B),o.mul(N,A)),T=o.mul(T,N),{Rx:x,Ry:A,Rz:T}}let p=Va(c),m=Ee(g=>{let x=g,{x:A,y:T}=x.toAffine(),_=A,U=T,
B=o.neg(T),O=_,L=U,I=o.ONE,E=[];for(let S of p){let N=[];({Rx:O,Ry:L,Rz:I}=d(N,O,L,I)),S&&({Rx:O,Ry:L,Rz:I}=h(N,O,L,I,_,S===-1?B:U)),E.push(N)}if(f){let S=E[E.length-
1];f(O,L,I,_,U,h.bind(null,S))}return E});function w(g,x=!1){let A=s.ONE;if(g.length){let T=g[0][0].length;for(let _=0;_<T;_++){A=s.sqr(A);for(let[U,B,O]of g)for(let[
L,I,E]of U[_])A=l(L,I,E,A,B,O)}}return a&&(A=s.conjugate(A)),x?s.finalExponentiate(A):A}function b(g,x=!0){let A=[];Ut(t,g.map(({g1:T})=>T)),Ut(n,g.map(({g2:T})=>T));
for(let{g1:T,g2:_}of g){if(T.is0()||_.is0())throw new Error("pairing is not available for ZERO point");T.assertValidity(),_.assertValidity();let U=T.toAffine();
A.push([m(_),U.x,U.y])}return w(A,x)}function y(g,x,A=!0){return b([{g1:g,g2:x}],A)}return{Fp12:s,millerLoopBatch:w,pairing:y,pairingBatch:b,calcPairingPrecomputes:m}}
function Ei(e,t,n,r,o){let{Fp12:s,pairingBatch:i}=e;function c(u){return u instanceof t.Point?u:t.Point.fromHex(u)}function a(u){return u instanceof n.Point?u:n.
Point.fromHex(u)}function f(u){if(!(u instanceof n.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return u}let l=o?(u,d)=>({g1:d,
g2:u}):(u,d)=>({g1:u,g2:d});return{getPublicKey(u){let d=An(t.Point.Fn,u);return t.Point.BASE.multiply(d)},sign(u,d,h){if(h!=null)throw new Error("sign() expect\
s 2 arguments");let p=An(t.Point.Fn,d);return f(u).assertValidity(),u.multiply(p)},verify(u,d,h,p){if(p!=null)throw new Error("verify() expects 3 arguments");u=
a(u),h=c(h);let m=h.negate(),w=t.Point.BASE,b=f(d),y=u,g=i([l(m,b),l(w,y)]);return s.eql(g,s.ONE)},verifyBatch(u,d,h){if(So(d),h.length!==d.length)throw new Error(
"amount of public keys and messages should be equal");let p=a(u),m=d,w=h.map(c),b=new Map;for(let x=0;x<w.length;x++){let A=w[x],T=m[x],_=b.get(T);_===void 0&&(_=
[],b.set(T,_)),_.push(A)}let y=[],g=t.Point.BASE;try{for(let[x,A]of b){let T=A.reduce((_,U)=>_.add(U));y.push(l(T,x))}return y.push(l(g.negate(),p)),s.eql(i(y),
s.ONE)}catch{return!1}},aggregatePublicKeys(u){So(u),u=u.map(h=>c(h));let d=u.reduce((h,p)=>h.add(p),t.Point.ZERO);return d.assertValidity(),d},aggregateSignatures(u){
So(u),u=u.map(h=>a(h));let d=u.reduce((h,p)=>h.add(p),n.Point.ZERO);return d.assertValidity(),d},hash(u,d){et(u);let h=d?{DST:d}:void 0;return n.hashToCurve(u,h)},
Signature:r}}function Bi(e){let{Fp:t,Fr:n,Fp2:r,Fp6:o,Fp12:s}=e.fields,i=vo(e.G1),c=Object.assign(i,xo(i.Point,e.G1.mapToCurve,{...e.htfDefaults,...e.G1.htfDefaults})),
a=vo(e.G2),f=Object.assign(a,xo(a.Point,e.G2.mapToCurve,{...e.htfDefaults,...e.G2.htfDefaults})),l=Ka(e.fields,c.Point,f.Point,{...e.params,postPrecompute:e.postPrecompute}),
{millerLoopBatch:u,pairing:d,pairingBatch:h,calcPairingPrecomputes:p}=l,m=Ei(l,c,f,e.G2.Signature,!1),w=Ei(l,f,c,e.G1.ShortSignature,!0),b=e.randomBytes||be,y=()=>{
let k=rr(n.ORDER);return po(b(k),n.ORDER)},g={randomSecretKey:y,randomPrivateKey:y,calcPairingPrecomputes:p},{ShortSignature:x}=e.G1,{Signature:A}=e.G2;function T(k,R){
return k instanceof c.Point?k:w.hash(tt("point",k),R?.DST)}function _(k,R){return k instanceof f.Point?k:m.hash(tt("point",k),R?.DST)}function U(k){return m.getPublicKey(
k).toBytes(!0)}function B(k){return w.getPublicKey(k).toBytes(!0)}function O(k,R,C){let P=_(k,C),$=m.sign(P,R);return k instanceof f.Point?$:A.toBytes($)}function L(k,R,C){
let P=T(k,C),$=w.sign(P,R);return k instanceof c.Point?$:x.toBytes($)}function I(k,R,C,P){let $=_(R,P);return m.verify(k,$,C)}function E(k,R,C,P){let $=T(R,P);return w.
verify(k,$,C)}function S(k){let R=m.aggregatePublicKeys(k);return k[0]instanceof c.Point?R:R.toBytes(!0)}function N(k){let R=m.aggregateSignatures(k);return k[0]instanceof
f.Point?R:A.toBytes(R)}function M(k){let R=w.aggregateSignatures(k);return k[0]instanceof c.Point?R:x.toBytes(R)}function F(k,R,C,P){let $=R.map(ft=>_(ft,P));return m.
verifyBatch(k,$,C)}return c.Point.BASE.precompute(4),{longSignatures:m,shortSignatures:w,millerLoopBatch:u,pairing:d,pairingBatch:h,verifyBatch:F,fields:{Fr:n,Fp:t,
Fp2:r,Fp6:o,Fp12:s},params:{ateLoopSize:e.params.ateLoopSize,twistType:e.params.twistType,r:e.params.r,G1b:e.G1.b,G2b:e.G2.b},utils:g,getPublicKey:U,getPublicKeyForShortSignatures:B,
sign:O,signShortSignature:L,verify:I,verifyShortSignature:E,aggregatePublicKeys:S,aggregateSignatures:N,aggregateShortSignatures:M,G1:c,G2:f,Signature:A,ShortSignature:x}}var vi=BigInt(0),fe=BigInt(1),vt=BigInt(2),Si=BigInt(3);function Oo(e,t,n,r,o=1,s){let i=BigInt(s===void 0?r:s),c=n**BigInt(r),a=[];for(let f=0;f<o;f++){let l=BigInt(
f+1),u=[];for(let d=0,h=fe;d<r;d++){let p=(l*h-l)/i%c;u.push(e.pow(t,p)),h*=n}a.push(u)}return a}function _i(e,t,n){let r=t.pow(n,(e.ORDER-fe)/Si),o=t.pow(n,(e.
ORDER-fe)/vt);function s(d,h){let p=t.mul(t.frobeniusMap(d,1),r),m=t.mul(t.frobeniusMap(h,1),o);return[p,m]}let i=t.pow(n,(e.ORDER**vt-fe)/Si),c=t.pow(n,(e.ORDER**
vt-fe)/vt);if(!t.eql(c,t.neg(t.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function a(d,h){return[t.mul(d,i),t.neg(h)]}let f=d=>(h,p)=>{let m=p.toAffine(),
w=d(m.x,m.y);return h.fromAffine({x:w[0],y:w[1]})},l=f(s),u=f(a);return{psi:s,psi2:a,G2psi:l,G2psi2:u,PSI_X:r,PSI_Y:o,PSI2_X:i,PSI2_Y:c}}var Ai=(e,t)=>{if(t.length!==
2)throw new Error("invalid tuple");let n=t.map(r=>e.create(r));return{c0:n[0],c1:n[1]}},Ao=class{constructor(t,n={}){this.MASK=fe;let r=t.ORDER,o=r*r;this.Fp=t,
this.ORDER=o,this.BITS=se(o),this.BYTES=Math.ceil(se(o)/8),this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,c1:t.ZERO},this.Fp_NONRESIDUE=t.create(
n.NONRESIDUE||BigInt(-1)),this.Fp_div2=t.div(t.ONE,vt),this.NONRESIDUE=Ai(t,n.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=Oo(t,this.Fp_NONRESIDUE,t.ORDER,2)[0],
this.mulByB=n.Fp2mulByB,Object.seal(this)}fromBigTuple(t){return Ai(this.Fp,t)}create(t){return t}isValid({c0:t,c1:n}){function r(o,s){return typeof o=="bigint"&&
vi<=o&&o<s}return r(t,this.ORDER)&&r(n,this.ORDER)}is0({c0:t,c1:n}){return this.Fp.is0(t)&&this.Fp.is0(n)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}eql({
c0:t,c1:n},{c0:r,c1:o}){return this.Fp.eql(t,r)&&this.Fp.eql(n,o)}neg({c0:t,c1:n}){return{c0:this.Fp.neg(t),c1:this.Fp.neg(n)}}pow(t,n){return Bn(this,t,n)}invertBatch(t){
return Nt(this,t)}add(t,n){let{c0:r,c1:o}=t,{c0:s,c1:i}=n;return{c0:this.Fp.add(r,s),c1:this.Fp.add(o,i)}}sub({c0:t,c1:n},{c0:r,c1:o}){return{c0:this.Fp.sub(t,r),
c1:this.Fp.sub(n,o)}}mul({c0:t,c1:n},r){let{Fp:o}=this;if(typeof r=="bigint")return{c0:o.mul(t,r),c1:o.mul(n,r)};let{c0:s,c1:i}=r,c=o.mul(t,s),a=o.mul(n,i),f=o.
sub(c,a),l=o.sub(o.mul(o.add(t,n),o.add(s,i)),o.add(c,a));return{c0:f,c1:l}}sqr({c0:t,c1:n}){let{Fp:r}=this,o=r.add(t,n),s=r.sub(t,n),i=r.add(t,t);return{c0:r.mul(
o,s),c1:r.mul(i,n)}}addN(t,n){return this.add(t,n)}subN(t,n){return this.sub(t,n)}mulN(t,n){return this.mul(t,n)}sqrN(t){return this.sqr(t)}div(t,n){let{Fp:r}=this;
return this.mul(t,typeof n=="bigint"?r.inv(r.create(n)):this.inv(n))}inv({c0:t,c1:n}){let{Fp:r}=this,o=r.inv(r.create(t*t+n*n));return{c0:r.mul(o,r.create(t)),c1:r.
mul(o,r.create(-n))}}sqrt(t){let{Fp:n}=this,r=this,{c0:o,c1:s}=t;if(n.is0(s))return En(n,o)===1?r.create({c0:n.sqrt(o),c1:n.ZERO}):r.create({c0:n.ZERO,c1:n.sqrt(
n.div(o,this.Fp_NONRESIDUE))});let i=n.sqrt(n.sub(n.sqr(o),n.mul(n.sqr(s),this.Fp_NONRESIDUE))),c=n.mul(n.add(i,o),this.Fp_div2);En(n,c)===-1&&(c=n.sub(c,i));let f=n.
sqrt(c),l=r.create({c0:f,c1:n.div(n.mul(s,this.Fp_div2),f)});if(!r.eql(r.sqr(l),t))throw new Error("Cannot find square root");let u=l,d=r.neg(u),{re:h,im:p}=r.reim(
u),{re:m,im:w}=r.reim(d);return p>w||p===w&&h>m?u:d}isOdd(t){let{re:n,im:r}=this.reim(t),o=n%vt,s=n===vi,i=r%vt;return BigInt(o||s&&i)==fe}fromBytes(t){let{Fp:n}=this;
if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:n.fromBytes(t.subarray(0,n.BYTES)),c1:n.fromBytes(t.subarray(n.BYTES))}}toBytes({
c0:t,c1:n}){return Y(this.Fp.toBytes(t),this.Fp.toBytes(n))}cmov({c0:t,c1:n},{c0:r,c1:o},s){return{c0:this.Fp.cmov(t,r,s),c1:this.Fp.cmov(n,o,s)}}reim({c0:t,c1:n}){
return{re:t,im:n}}Fp4Square(t,n){let r=this,o=r.sqr(t),s=r.sqr(n);return{first:r.add(r.mulByNonresidue(s),o),second:r.sub(r.sub(r.sqr(r.add(t,n)),o),s)}}mulByNonresidue({
c0:t,c1:n}){return this.mul({c0:t,c1:n},this.NONRESIDUE)}frobeniusMap({c0:t,c1:n},r){return{c0:t,c1:this.Fp.mul(n,this.FROBENIUS_COEFFICIENTS[r%2])}}},_o=class{constructor(t){
this.MASK=fe,this.Fp2=t,this.ORDER=t.ORDER,this.BITS=3*t.BITS,this.BYTES=3*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO,c2:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO,c2:t.ZERO};let{Fp:n}=t,r=Oo(t,t.NONRESIDUE,n.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=r[0],this.FROBENIUS_COEFFICIENTS_2=r[1],Object.seal(this)}add({
c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{c0:c.add(t,o),c1:c.add(n,s),c2:c.add(r,i)}}sub({c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{
c0:c.sub(t,o),c1:c.sub(n,s),c2:c.sub(r,i)}}mul({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(t,o),c1:s.mul(n,o),c2:s.mul(r,o)};let{c0:i,
c1:c,c2:a}=o,f=s.mul(t,i),l=s.mul(n,c),u=s.mul(r,a);return{c0:s.add(f,s.mulByNonresidue(s.sub(s.mul(s.add(n,r),s.add(c,a)),s.add(l,u)))),c1:s.add(s.sub(s.mul(s.
add(t,n),s.add(i,c)),s.add(f,l)),s.mulByNonresidue(u)),c2:s.sub(s.add(l,s.mul(s.add(t,r),s.add(i,a))),s.add(f,u))}}sqr({c0:t,c1:n,c2:r}){let{Fp2:o}=this,s=o.sqr(
t),i=o.mul(o.mul(t,n),vt),c=o.mul(o.mul(n,r),vt),a=o.sqr(r);return{c0:o.add(o.mulByNonresidue(c),s),c1:o.add(o.mulByNonresidue(a),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(t,n),r))),c),s),a)}}addN(t,n){return this.add(t,n)}subN(t,n){return this.sub(t,n)}mulN(t,n){return this.mul(t,n)}sqrN(t){return this.sqr(t)}create(t){
return t}isValid({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return o.isValid(t)&&o.isValid(n)&&o.isValid(r)}is0({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return o.is0(t)&&o.is0(
n)&&o.is0(r)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}neg({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return{c0:o.neg(t),c1:o.neg(n),c2:o.neg(r)}}eql({c0:t,c1:n,
c2:r},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return c.eql(t,o)&&c.eql(n,s)&&c.eql(r,i)}sqrt(t){return Je()}div(t,n){let{Fp2:r}=this,{Fp:o}=r;return this.mul(t,typeof n==
"bigint"?o.inv(o.create(n)):this.inv(n))}pow(t,n){return Bn(this,t,n)}invertBatch(t){return Nt(this,t)}inv({c0:t,c1:n,c2:r}){let{Fp2:o}=this,s=o.sub(o.sqr(t),o.
mulByNonresidue(o.mul(r,n))),i=o.sub(o.mulByNonresidue(o.sqr(r)),o.mul(t,n)),c=o.sub(o.sqr(n),o.mul(t,r)),a=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(r,i),o.mul(
n,c))),o.mul(t,s)));return{c0:o.mul(a,s),c1:o.mul(a,i),c2:o.mul(a,c)}}fromBytes(t){let{Fp2:n}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+t.length);let r=n.BYTES;return{c0:n.fromBytes(t.subarray(0,r)),c1:n.fromBytes(t.subarray(r,r*2)),c2:n.fromBytes(t.subarray(2*r))}}toBytes({c0:t,c1:n,c2:r}){
let{Fp2:o}=this;return Y(o.toBytes(t),o.toBytes(n),o.toBytes(r))}cmov({c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i},c){let{Fp2:a}=this;return{c0:a.cmov(t,o,c),c1:a.cmov(n,s,
c),c2:a.cmov(r,i,c)}}fromBigSix(t){let{Fp2:n}=this;if(!Array.isArray(t)||t.length!==6)throw new Error("invalid Fp6 usage");return{c0:n.fromBigTuple(t.slice(0,2)),
c1:n.fromBigTuple(t.slice(2,4)),c2:n.fromBigTuple(t.slice(4,6))}}frobeniusMap({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(t,o),c1:s.mul(s.frobeniusMap(
n,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(r,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;return{c0:s.
mul(t,o),c1:s.mul(n,o),c2:s.mul(r,o)}}mulByNonresidue({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(r),c1:t,c2:n}}mul1({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(r,o)),c1:s.mul(t,o),c2:s.mul(n,o)}}mul01({c0:t,c1:n,c2:r},o,s){let{Fp2:i}=this,c=i.mul(t,o),a=i.mul(n,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(n,r),s),a)),c),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(t,n)),c),a),c2:i.add(i.sub(i.mul(i.add(t,r),o),c),a)}}},To=class{constructor(t,n){this.MASK=
fe;let{Fp2:r}=t,{Fp:o}=r;this.Fp6=t,this.ORDER=r.ORDER,this.BITS=2*t.BITS,this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO},this.FROBENIUS_COEFFICIENTS=Oo(r,r.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=n.X_LEN,this.finalExponentiate=n.Fp12finalExponentiate}create(t){return t}isValid({
c0:t,c1:n}){let{Fp6:r}=this;return r.isValid(t)&&r.isValid(n)}is0({c0:t,c1:n}){let{Fp6:r}=this;return r.is0(t)&&r.is0(n)}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}neg({c0:t,c1:n}){let{Fp6:r}=this;return{c0:r.neg(t),c1:r.neg(n)}}eql({c0:t,c1:n},{c0:r,c1:o}){let{Fp6:s}=this;return s.eql(t,r)&&s.eql(n,o)}sqrt(t){Je()}inv({
c0:t,c1:n}){let{Fp6:r}=this,o=r.inv(r.sub(r.sqr(t),r.mulByNonresidue(r.sqr(n))));return{c0:r.mul(t,o),c1:r.neg(r.mul(n,o))}}div(t,n){let{Fp6:r}=this,{Fp2:o}=r,{
Fp:s}=o;return this.mul(t,typeof n=="bigint"?s.inv(s.create(n)):this.inv(n))}pow(t,n){return Bn(this,t,n)}invertBatch(t){return Nt(this,t)}add({c0:t,c1:n},{c0:r,
c1:o}){let{Fp6:s}=this;return{c0:s.add(t,r),c1:s.add(n,o)}}sub({c0:t,c1:n},{c0:r,c1:o}){let{Fp6:s}=this;return{c0:s.sub(t,r),c1:s.sub(n,o)}}mul({c0:t,c1:n},r){let{
Fp6:o}=this;if(typeof r=="bigint")return{c0:o.mul(t,r),c1:o.mul(n,r)};let{c0:s,c1:i}=r,c=o.mul(t,s),a=o.mul(n,i);return{c0:o.add(c,o.mulByNonresidue(a)),c1:o.sub(
o.mul(o.add(t,n),o.add(s,i)),o.add(c,a))}}sqr({c0:t,c1:n}){let{Fp6:r}=this,o=r.mul(t,n);return{c0:r.sub(r.sub(r.mul(r.add(r.mulByNonresidue(n),t),r.add(t,n)),o),
r.mulByNonresidue(o)),c1:r.add(o,o)}}addN(t,n){return this.add(t,n)}subN(t,n){return this.sub(t,n)}mulN(t,n){return this.mul(t,n)}sqrN(t){return this.sqr(t)}fromBytes(t){
let{Fp6:n}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:n.fromBytes(t.subarray(0,n.BYTES)),c1:n.fromBytes(t.subarray(
n.BYTES))}}toBytes({c0:t,c1:n}){let{Fp6:r}=this;return Y(r.toBytes(t),r.toBytes(n))}cmov({c0:t,c1:n},{c0:r,c1:o},s){let{Fp6:i}=this;return{c0:i.cmov(t,r,s),c1:i.
cmov(n,o,s)}}fromBigTwelve(t){let{Fp6:n}=this;return{c0:n.fromBigSix(t.slice(0,6)),c1:n.fromBigSix(t.slice(6,12))}}frobeniusMap(t,n){let{Fp6:r}=this,{Fp2:o}=r,{
c0:s,c1:i,c2:c}=r.frobeniusMap(t.c1,n),a=this.FROBENIUS_COEFFICIENTS[n%12];return{c0:r.frobeniusMap(t.c0,n),c1:r.create({c0:o.mul(s,a),c1:o.mul(i,a),c2:o.mul(c,
a)})}}mulByFp2({c0:t,c1:n},r){let{Fp6:o}=this;return{c0:o.mulByFp2(t,r),c1:o.mulByFp2(n,r)}}conjugate({c0:t,c1:n}){return{c0:t,c1:this.Fp6.neg(n)}}mul014({c0:t,
c1:n},r,o,s){let{Fp6:i}=this,{Fp2:c}=i,a=i.mul01(t,r,o),f=i.mul1(n,s);return{c0:i.add(i.mulByNonresidue(f),a),c1:i.sub(i.sub(i.mul01(i.add(n,t),r,c.add(o,s)),a),
f)}}mul034({c0:t,c1:n},r,o,s){let{Fp6:i}=this,{Fp2:c}=i,a=i.create({c0:c.mul(t.c0,r),c1:c.mul(t.c1,r),c2:c.mul(t.c2,r)}),f=i.mul01(n,o,s),l=i.mul01(i.add(t,n),c.
add(r,o),s);return{c0:i.add(i.mulByNonresidue(f),a),c1:i.sub(l,i.add(a,f))}}_cyclotomicSquare({c0:t,c1:n}){let{Fp6:r}=this,{Fp2:o}=r,{c0:s,c1:i,c2:c}=t,{c0:a,c1:f,
c2:l}=n,{first:u,second:d}=o.Fp4Square(s,f),{first:h,second:p}=o.Fp4Square(a,c),{first:m,second:w}=o.Fp4Square(i,l),b=o.mulByNonresidue(w);return{c0:r.create({c0:o.
add(o.mul(o.sub(u,s),vt),u),c1:o.add(o.mul(o.sub(h,i),vt),h),c2:o.add(o.mul(o.sub(m,c),vt),m)}),c1:r.create({c0:o.add(o.mul(o.add(b,a),vt),b),c1:o.add(o.mul(o.add(
d,f),vt),d),c2:o.add(o.mul(o.add(p,l),vt),p)})}}_cyclotomicExp(t,n){let r=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)r=this._cyclotomicSquare(r),js(n,o)&&(r=this.
mul(r,t));return r}};function Ti(e){let t=Et(e.ORDER),n=new Ao(t,e),r=new _o(n),o=new To(r,e);return{Fp:t,Fp2:n,Fp6:r,Fp12:o}}var bt=BigInt(0),ir=BigInt(1),Rt=BigInt(2),cr=BigInt(3),_n=BigInt(4),_e=BigInt("0xd201000000010000"),Ya=se(_e),Fe={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:bt,b:_n,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},Xa=Et(Fe.n,{modFromBytes:!0,isLE:!0}),{Fp:D,Fp2:j,Fp6:Wa,
Fp12:K}=Ti({ORDER:Fe.p,X_LEN:Ya,FP2_NONRESIDUE:[ir,ir],Fp2mulByB:({c0:e,c1:t})=>{let n=D.mul(e,_n),r=D.mul(t,_n);return{c0:D.sub(n,r),c1:D.add(n,r)}},Fp12finalExponentiate:e=>{
let t=_e,n=K.div(K.frobeniusMap(e,6),e),r=K.mul(K.frobeniusMap(n,2),n),o=K.conjugate(K._cyclotomicExp(r,t)),s=K.mul(K.conjugate(K._cyclotomicSquare(r)),o),i=K.conjugate(
K._cyclotomicExp(s,t)),c=K.conjugate(K._cyclotomicExp(i,t)),a=K.mul(K.conjugate(K._cyclotomicExp(c,t)),K._cyclotomicSquare(o)),f=K.conjugate(K._cyclotomicExp(a,
t)),l=K.frobeniusMap(K.mul(o,c),2),u=K.frobeniusMap(K.mul(i,r),3),d=K.frobeniusMap(K.mul(a,K.conjugate(r)),1),h=K.mul(K.mul(f,K.conjugate(s)),r);return K.mul(K.
mul(K.mul(l,u),d),h)}}),{G2psi:Oi,G2psi2:Qa}=_i(D,j,j.div(j.ONE,j.NONRESIDUE)),ko=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",encodeDST:"BL\
S_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:D.ORDER,m:2,k:128,expand:"xmd",hash:wn}),Uo={p:j.ORDER,n:Fe.n,h:BigInt("0x5d543a95414e7f1091d50792876a202cd91de4547\
085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:j.ZERO,b:j.fromBigTuple([_n,_n]),Gx:j.fromBigTuple([BigInt("0x024aa2b\
2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc\
7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:j.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e1935486\
08b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},ar=Tn(D.toBytes(bt),{infinity:!0,compressed:!0});
function fr(e){e=e.slice();let t=e[0]&224,n=!!(t>>7&1),r=!!(t>>6&1),o=!!(t>>5&1);return e[0]&=31,{compressed:n,infinity:r,sort:o,value:e}}function Tn(e,t){if(e[0]&
224)throw new Error("setMask: non-empty mask");return t.compressed&&(e[0]|=128),t.infinity&&(e[0]|=64),t.sort&&(e[0]|=32),e}function Ja(e,t,n){let{BYTES:r,ORDER:o}=D,
s=t.is0(),{x:i,y:c}=t.toAffine();if(n){if(s)return ar.slice();let a=!!(c*Rt/o);return Tn(nt(i,r),{compressed:!0,sort:a})}else return s?Y(Uint8Array.of(64),new Uint8Array(
2*r-1)):Y(nt(i,r),nt(c,r))}function Io(e){e.assertValidity();let{BYTES:t,ORDER:n}=D,{x:r,y:o}=e.toAffine();if(e.is0())return ar.slice();let s=!!(o*Rt/n);return Tn(
nt(r,t),{compressed:!0,sort:s})}function tf(e){let{compressed:t,infinity:n,sort:r,value:o}=fr(e),{BYTES:s,ORDER:i}=D;if(o.length===48&&t){let c=pt(o),a=D.create(
c&Pt(D.BITS));if(n){if(a!==bt)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:bt,y:bt}}let f=D.add(D.pow(a,cr),D.create(Fe.
b)),l=D.sqrt(f);if(!l)throw new Error("invalid G1 point: compressed point");return l*Rt/i!==BigInt(r)&&(l=D.neg(l)),{x:D.create(a),y:D.create(l)}}else if(o.length===
96&&!t){let c=pt(o.subarray(0,s)),a=pt(o.subarray(s));if(n){if(c!==bt||a!==bt)throw new Error("G1: non-empty point at infinity");return zt.G1.Point.ZERO.toAffine()}
return{x:D.create(c),y:D.create(a)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function ki(e){let{infinity:t,sort:n,value:r}=fr(tt("signatur\
eHex",e,48)),o=D.ORDER,s=zt.G1.Point,i=pt(r);if(t)return s.ZERO;let c=D.create(i&Pt(D.BITS)),a=D.add(D.pow(c,cr),D.create(Fe.b)),f=D.sqrt(a);if(!f)throw new Error(
"invalid G1 point: compressed");let l=BigInt(n);f*Rt/o!==l&&(f=D.neg(f));let u=s.fromAffine({x:c,y:f});return u.assertValidity(),u}function ef(e,t,n){let{BYTES:r,
ORDER:o}=D,s=t.is0(),{x:i,y:c}=t.toAffine();if(n){if(s)return Y(ar,nt(bt,r));let a=!!(c.c1===bt?c.c0*Rt/o:c.c1*Rt/o);return Y(Tn(nt(i.c1,r),{compressed:!0,sort:a}),
nt(i.c0,r))}else{if(s)return Y(Uint8Array.of(64),new Uint8Array(4*r-1));let{re:a,im:f}=j.reim(i),{re:l,im:u}=j.reim(c);return Y(nt(f,r),nt(a,r),nt(u,r),nt(l,r))}}
function No(e){e.assertValidity();let{BYTES:t}=D;if(e.is0())return Y(ar,nt(bt,t));let{x:n,y:r}=e.toAffine(),{re:o,im:s}=j.reim(n),{re:i,im:c}=j.reim(r),f=!!((c>
bt?c*Rt:i*Rt)/D.ORDER&ir),l=o;return Y(Tn(nt(s,t),{sort:f,compressed:!0}),nt(l,t))}function nf(e){let{BYTES:t,ORDER:n}=D,{compressed:r,infinity:o,sort:s,value:i}=fr(
e);if(!r&&!o&&s||!r&&o&&s||s&&o&&r)throw new Error("invalid encoding flag: "+(e[0]&224));let c=(a,f,l)=>pt(a.slice(f,l));if(i.length===96&&r){if(o){if(i.reduce(
(p,m)=>p!==0?m+1:m,0)>0)throw new Error("invalid G2 point: compressed");return{x:j.ZERO,y:j.ZERO}}let a=c(i,0,t),f=c(i,t,2*t),l=j.create({c0:D.create(f),c1:D.create(
a)}),u=j.add(j.pow(l,cr),Uo.b),d=j.sqrt(u),h=d.c1===bt?d.c0*Rt/n:d.c1*Rt/n?ir:bt;return d=s&&h>0?d:j.neg(d),{x:l,y:d}}else if(i.length===192&&!r){if(o){if(i.reduce(
(d,h)=>d!==0?h+1:h,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:j.ZERO,y:j.ZERO}}let a=c(i,0*t,1*t),f=c(i,1*t,2*t),l=c(i,2*t,3*t),u=c(i,3*t,4*
t);return{x:j.fromBigTuple([f,a]),y:j.fromBigTuple([u,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function Ii(e){let{ORDER:t}=D,{infinity:n,
sort:r,value:o}=fr(tt("signatureHex",e)),s=zt.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature length, expected 96/192 byte\
s");let c=pt(o.slice(0,i)),a=pt(o.slice(i));if(n)return s.ZERO;let f=D.create(c&Pt(D.BITS)),l=D.create(a),u=j.create({c0:l,c1:f}),d=j.add(j.pow(u,cr),Uo.b),h=j.
sqrt(d);if(!h)throw new Error("Failed to find a square root");let{re:p,im:m}=j.reim(h),w=BigInt(r),b=m>bt&&m*Rt/t!==w,y=m===bt&&p*Rt/t!==w;(b||y)&&(h=j.neg(h));
let g=s.fromAffine({x:u,y:h});return g.assertValidity(),g}var zt=Bi({fields:{Fp:D,Fp2:j,Fp6:Wa,Fp12:K,Fr:Xa},G1:{...Fe,Fp:D,htfDefaults:{...ko,m:1,DST:"BLS_SIG_\
BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(e,t)=>{let n=BigInt("0x5f19672fdf76ce51ba69c6076a0f77eaddb3a93be6f8\
9688de17d813620a00022e01fffffffefffe"),r=new e(D.mul(t.X,n),t.Y,t.Z);return t.multiplyUnsafe(_e).negate().multiplyUnsafe(_e).equals(r)},clearCofactor:(e,t)=>t.multiplyUnsafe(
_e).add(t),mapToCurve:af,fromBytes:tf,toBytes:Ja,ShortSignature:{fromBytes(e){return et(e),ki(e)},fromHex(e){return ki(e)},toBytes(e){return Io(e)},toRawBytes(e){
return Io(e)},toHex(e){return Z(Io(e))}}},G2:{...Uo,Fp:j,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f178731db956d82bf015\
d1212b02ec0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...ko},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:ff,isTorsionFree:(e,t)=>t.
multiplyUnsafe(_e).negate().equals(Oi(e,t)),clearCofactor:(e,t)=>{let n=_e,r=t.multiplyUnsafe(n).negate(),o=Oi(e,t),s=t.double();return s=Qa(e,s),s=s.subtract(o),
o=r.add(o),o=o.multiplyUnsafe(n).negate(),s=s.add(o),s=s.subtract(r),s.subtract(t)},fromBytes:nf,toBytes:ef,Signature:{fromBytes(e){return et(e),Ii(e)},fromHex(e){
return Ii(e)},toBytes(e){return No(e)},toRawBytes(e){return No(e)},toHex(e){return Z(No(e))}}},params:{ateLoopSize:_e,r:Fe.n,xNegative:!0,twistType:"multiplicat\
ive"},htfDefaults:ko,hash:wn}),rf=wo(j,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6","0x5c759507e8e333e\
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
feb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(e=>e.map(t=>j.fromBigTuple(t.map(BigInt))))),of=wo(D,[["0x11a05f2b1e833340b809101dd99815856b303e88a2d7005ff2627\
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
000000000000000000000000000001"]].map(e=>e.map(t=>BigInt(t)))),sf=Bo(D,{A:D.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac98936\
f8da0e0f97f5cf428082d584c1d")),B:D.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98e172be0")),Z:D.create(
BigInt(11))}),cf=Bo(j,{A:j.create({c0:D.create(bt),c1:D.create(BigInt(240))}),B:j.create({c0:D.create(BigInt(1012)),c1:D.create(BigInt(1012))}),Z:j.create({c0:D.
create(BigInt(-2)),c1:D.create(BigInt(-1))})});function af(e){let{x:t,y:n}=sf(D.create(e[0]));return of(t,n)}function ff(e){let{x:t,y:n}=cf(j.fromBigTuple(e));return rf(
t,n)}var{G1:Ui,G2:Ri,fields:{Fp12:Ni,Fr:Li}}=zt,lf="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",uf=48;function Ci(e,t){try{let n=e.fromBytes(t);return n.assertValidity(),
!n.is0()&&G(n.toBytes(!0),t)?n:null}catch{return null}}var Ro=e=>Ci(Ui.Point,e),Lo=e=>Ci(Ri.Point,e),lr=e=>Ui.hashToCurve(e,{DST:lf}),Co=({c0:e,c1:t})=>q(...[t,
e].flatMap(n=>[n.c2,n.c1,n.c0]).flatMap(n=>[n.c1,n.c0]).map(n=>nt(n,uf))),ur=()=>pt(be(64))%(Li.ORDER-1n)+1n;function Do(e,t){let n=ur();return e.multiply(n).add(
e.multiply(Li.sub(t,n)))}var sn=class e{constructor(t,n){this.bytes=t,this.hex=Z(t),this.point=n}static from(t){let n=t&&Lo(t);return t&&n&&new e(t,n)}signed(t,n){
let r=Ro(n);return r!==null&&Ni.eql(zt.pairingBatch([{g1:r.negate(),g2:Ri.Point.BASE},{g1:lr(t),g2:this.point}]),Ni.ONE)}},On=null;function ot(e){if(!On||On.hex!==
e){let t=$t(String(e).trim());if(On=sn.from(t),!On)throw new TypeError("this is not the key of a cluster"+(t?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return On}var J=class e{#t;constructor(t){v(typeof t=="object"&&t!==null&&!Array.isArray(t),"encoding","expected a JSON object"),this.#t=t}object(t){return new e(this.#t[t])}any(t){
return this.#t[t]??null}array(t){let n=this.#t[t]??[];return v(Array.isArray(n),"encoding",`${t} is not an array`),n}flag(t){return this.any(t)!==null&&this.boolean(
t)}boolean(t){let n=this.#t[t];return v(typeof n=="boolean","encoding",`${t} is neither true nor false`),n}integer(t){let n=this.#t[t]??0;return v(typeof n=="nu\
mber"&&Number.isSafeInteger(n)&&n>=0,"encoding",`${t} is not an integer from 0 to 2^53 - 1`),n}string(t){let n=this.#t[t]??"";return v(typeof n=="string","encod\
ing",`${t} is not a string`),n}base64(t){let n=$e(this.string(t));return v(n,"encoding",`${t} is not base64`),n}hex(t,n){let r=(this.#t[t]??null)===null?new Uint8Array(
n??0):$t(this.string(t));return v(r,"encoding",`${t} is not hexadecimal`),v(n===void 0||r.length===n,"encoding",`${t} does not have ${n} bytes`),r}};var je=Zt(At({header:Se,certificate:it,key:it,members:mt}));function dr(e,t,n){let r=n&&sn.from($t(n.named));return!r||r.hex===t.hex||!r.signed(n.message,n.certificate)?
new rt("key",e):Object.assign(new rt("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function Di(e,t,n){t.forEach(
({header:s,key:i,members:c},a)=>{v(s.last&&G(s.next,z("abad/next/v1",i,c)),"key","a link's block does not name its key"),v(a===0||s.era>t[a-1].header.era,"key",
"the links are not in the order of their eras")});let r=[],o=e;for(let s of t.slice(t.findLastIndex(i=>G(i.key,e.bytes))+1)){if(!o.signed(Jn(s.header),s.certificate))
throw r.length===0?dr("the links do not begin with the trusted key",o,n):new rt("key","a link is not signed by the key before it");r.push({era:s.header.era,key:o});
let i=sn.from(s.key);v(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:r}}function hr(e,t,n,r){let{key:o,earlier:s}=Di(e,t,n);if(n.named!==""&&n.named!==
o.hex)throw dr("the proof names a key that does not follow from the trusted one",o,n);return v(o.signed(n.message,n.certificate),"certificate",`the ${r} is not \
signed by this key`),{key:o,earlier:s}}function Mo(e,t){let n=ot(e),r=new J(t),o=r.string("key"),s=Di(n,Tt(je,r.base64("links"),"encoding"));return v(s.key.hex===
o,"key","the links do not lead to the named key"),{key:o}}var kn=({topic:e,value:t})=>q("abad/attested/v1",z(e),z(t));function df(e,t){let n=ot(e),r=new J(t),o=r.string("name"),s=r.boolean("value"),i=r.object("proof"),
c=i.string("key"),a=i.hex("certificate"),f=q("abad/decided/v1",i.hex("cluster",32),Jt(i.integer("era")),z(o),Uint8Array.of(Number(s))),l=n.signed(f,a);if(!l&&c!==
""&&c!==n.hex)throw dr("the decision names another key",n,{named:c,message:f,certificate:a});return v(l,"certificate","the decision is not signed by this key"),
{name:o,value:s}}function hf(e,t){let n=ot(e),r=new J(t),o={topic:r.string("topic"),value:r.base64("value")};return v(n.signed(kn(o),r.hex("certificate")),"cert\
ificate","the attestation is not signed by this key"),o}function pf(e,t){let n=ot(e),r=new J(t),o=r.integer("round"),s=r.hex("signature"),i=z(s);return v(r.string(
"randomness")===Z(i),"value","the randomness is not the hash of the signature"),v(n.signed(z(Jt(o)),s),"certificate","the round is not signed by this key"),{round:o,
randomness:i}}var Te=BigInt(0),at=BigInt(1),qo=BigInt(2),mf=BigInt(8);function bf(e,t,n,r){let o=e.sqr(n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));
return e.eql(i,c)}function gf(e,t={}){let n=or("edwards",e,t,t.FpFnLE),{Fp:r,Fn:o}=n,s=n.CURVE,{h:i}=s;ie(t,{},{uvRatio:"function"});let c=qo<<BigInt(o.BYTES*8)-
at,a=w=>r.create(w),f=t.uvRatio||((w,b)=>{try{return{isValid:!0,value:r.sqrt(r.div(w,b))}}catch{return{isValid:!1,value:Te}}});if(!bf(r,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(w,b,y=!1){let g=y?at:Te;return Kn("coordinate "+w,b,g,c),b}function u(w){if(!(w instanceof p))throw new Error("E\
xtendedPoint expected")}let d=Ee((w,b)=>{let{X:y,Y:g,Z:x}=w,A=w.is0();b==null&&(b=A?mf:r.inv(x));let T=a(y*b),_=a(g*b),U=r.mul(x,b);if(A)return{x:Te,y:at};if(U!==
at)throw new Error("invZ was invalid");return{x:T,y:_}}),h=Ee(w=>{let{a:b,d:y}=s;if(w.is0())throw new Error("bad point: ZERO");let{X:g,Y:x,Z:A,T}=w,_=a(g*g),U=a(
x*x),B=a(A*A),O=a(B*B),L=a(_*b),I=a(B*a(L+U)),E=a(O+a(y*a(_*U)));if(I!==E)throw new Error("bad point: equation left != right (1)");let S=a(g*x),N=a(A*T);if(S!==
N)throw new Error("bad point: equation left != right (2)");return!0});class p{constructor(b,y,g,x){this.X=l("x",b),this.Y=l("y",y),this.Z=l("z",g,!0),this.T=l("\
t",x),Object.freeze(this)}static CURVE(){return s}static fromAffine(b){if(b instanceof p)throw new Error("extended point not allowed");let{x:y,y:g}=b||{};return l(
"x",y),l("y",g),new p(y,g,at,a(y*g))}static fromBytes(b,y=!1){let g=r.BYTES,{a:x,d:A}=s;b=io(xe(b,g,"point")),Pe(y,"zip215");let T=io(b),_=b[g-1];T[g-1]=_&-129;
let U=wt(T),B=y?c:r.ORDER;Kn("point.y",U,Te,B);let O=a(U*U),L=a(O-at),I=a(A*O-x),{isValid:E,value:S}=f(L,I);if(!E)throw new Error("bad point: invalid y coordina\
te");let N=(S&at)===at,M=(_&128)!==0;if(!y&&S===Te&&M)throw new Error("bad point: x=0 and x_0=1");return M!==N&&(S=a(-S)),p.fromAffine({x:S,y:U})}static fromHex(b,y=!1){
return p.fromBytes(tt("point",b),y)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(b=8,y=!0){return m.createCache(this,b),y||this.
multiply(qo),this}assertValidity(){h(this)}equals(b){u(b);let{X:y,Y:g,Z:x}=this,{X:A,Y:T,Z:_}=b,U=a(y*_),B=a(A*x),O=a(g*_),L=a(T*x);return U===B&&O===L}is0(){return this.
equals(p.ZERO)}negate(){return new p(a(-this.X),this.Y,this.Z,a(-this.T))}double(){let{a:b}=s,{X:y,Y:g,Z:x}=this,A=a(y*y),T=a(g*g),_=a(qo*a(x*x)),U=a(b*A),B=y+g,
O=a(a(B*B)-A-T),L=U+T,I=L-_,E=U-T,S=a(O*I),N=a(L*E),M=a(O*E),F=a(I*L);return new p(S,N,F,M)}add(b){u(b);let{a:y,d:g}=s,{X:x,Y:A,Z:T,T:_}=this,{X:U,Y:B,Z:O,T:L}=b,
I=a(x*U),E=a(A*B),S=a(_*g*L),N=a(T*O),M=a((x+A)*(U+B)-I-E),F=N-S,k=N+S,R=a(E-y*I),C=a(M*F),P=a(k*R),$=a(M*R),ft=a(F*k);return new p(C,P,ft,$)}subtract(b){return this.
add(b.negate())}multiply(b){if(!o.isValidNot0(b))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:y,f:g}=m.cached(this,b,x=>Ut(p,x));return Ut(
p,[y,g])[0]}multiplyUnsafe(b,y=p.ZERO){if(!o.isValid(b))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return b===Te?p.ZERO:this.is0()||b===at?this:
m.unsafe(this,b,g=>Ut(p,g),y)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return m.unsafe(this,s.n).is0()}toAffine(b){return d(this,b)}clearCofactor(){
return i===at?this:this.multiplyUnsafe(i)}toBytes(){let{x:b,y}=this.toAffine(),g=r.toBytes(y);return g[g.length-1]|=b&at?128:0,g}toHex(){return Z(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(b){
return Ut(p,b)}static msm(b,y){return nn(p,o,b,y)}_setWindowSize(b){this.precompute(b)}toRawBytes(){return this.toBytes()}}p.BASE=new p(s.Gx,s.Gy,at,a(s.Gx*s.Gy)),
p.ZERO=new p(Te,at,at,Te),p.Fp=r,p.Fn=o;let m=new en(p,o.BITS);return p.BASE.precompute(8),p}var pr=class{constructor(t){this.ep=t}static fromBytes(t){Je()}static fromHex(t){
Je()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(t){return this.
ep.toAffine(t)}toHex(){return Z(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(t){return this.assertSame(t),
this.init(this.ep.add(t.ep))}subtract(t){return this.assertSame(t),this.init(this.ep.subtract(t.ep))}multiply(t){return this.init(this.ep.multiply(t))}multiplyUnsafe(t){
return this.init(this.ep.multiplyUnsafe(t))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(t,n){return this.
init(this.ep.precompute(t,n))}toRawBytes(){return this.toBytes()}};function yf(e,t,n={}){if(typeof t!="function")throw new Error('"hash" function param is requi\
red');ie(n,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:r}=n,{BASE:o,Fp:s,Fn:i}=e,
c=n.randomBytes||be,a=n.adjustScalarBytes||(B=>B),f=n.domain||((B,O,L)=>{if(Pe(L,"phflag"),O.length||L)throw new Error("Contexts/pre-hash are not supported");return B});
function l(B){return i.create(wt(B))}function u(B){let O=g.secretKey;B=tt("private key",B,O);let L=tt("hashed private key",t(B),2*O),I=a(L.slice(0,O)),E=L.slice(
O,2*O),S=l(I);return{head:I,prefix:E,scalar:S}}function d(B){let{head:O,prefix:L,scalar:I}=u(B),E=o.multiply(I),S=E.toBytes();return{head:O,prefix:L,scalar:I,point:E,
pointBytes:S}}function h(B){return d(B).pointBytes}function p(B=Uint8Array.of(),...O){let L=Y(...O);return l(t(f(L,tt("context",B),!!r)))}function m(B,O,L={}){B=
tt("message",B),r&&(B=r(B));let{prefix:I,scalar:E,pointBytes:S}=d(O),N=p(L.context,I,B),M=o.multiply(N).toBytes(),F=p(L.context,M,S,B),k=i.create(N+F*E);if(!i.isValid(
k))throw new Error("sign failed: invalid s");let R=Y(M,i.toBytes(k));return xe(R,g.signature,"result")}let w={zip215:!0};function b(B,O,L,I=w){let{context:E,zip215:S}=I,
N=g.signature;B=tt("signature",B,N),O=tt("message",O),L=tt("publicKey",L,g.publicKey),S!==void 0&&Pe(S,"zip215"),r&&(O=r(O));let M=N/2,F=B.subarray(0,M),k=wt(B.
subarray(M,N)),R,C,P;try{R=e.fromBytes(L,S),C=e.fromBytes(F,S),P=o.multiplyUnsafe(k)}catch{return!1}if(!S&&R.isSmallOrder())return!1;let $=p(E,C.toBytes(),R.toBytes(),
O);return C.add(R.multiplyUnsafe($)).subtract(P).clearCofactor().is0()}let y=s.BYTES,g={secretKey:y,publicKey:y,signature:2*y,seed:y};function x(B=c(g.seed)){return xe(
B,g.seed,"seed")}function A(B){let O=U.randomSecretKey(B);return{secretKey:O,publicKey:h(O)}}function T(B){return Xt(B)&&B.length===i.BYTES}function _(B,O){try{
return!!e.fromBytes(B,O)}catch{return!1}}let U={getExtendedPublicKey:d,randomSecretKey:x,isValidSecretKey:T,isValidPublicKey:_,toMontgomery(B){let{y:O}=e.fromBytes(
B),L=g.publicKey,I=L===32;if(!I&&L!==57)throw new Error("only defined for 25519 and 448");let E=I?s.div(at+O,at-O):s.div(O-at,O+at);return s.toBytes(E)},toMontgomerySecret(B){
let O=g.secretKey;xe(B,O);let L=t(B.subarray(0,O));return a(L).subarray(0,O)},randomPrivateKey:x,precompute(B=8,O=e.BASE){return O.precompute(B,!1)}};return Object.
freeze({keygen:A,getPublicKey:h,sign:m,verify:b,utils:U,Point:e,lengths:g})}function wf(e){let t={a:e.a,d:e.d,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},n=e.Fp,r=Et(
t.n,e.nBitLength,!0),o={Fp:n,Fn:r,uvRatio:e.uvRatio},s={randomBytes:e.randomBytes,adjustScalarBytes:e.adjustScalarBytes,domain:e.domain,prehash:e.prehash,mapToCurve:e.
mapToCurve};return{CURVE:t,curveOpts:o,hash:e.hash,eddsaOpts:s}}function xf(e,t){let n=t.Point;return Object.assign({},t,{ExtendedPoint:n,CURVE:e,nBitLength:n.Fn.
BITS,nByteLength:n.Fn.BYTES})}function Mi(e){let{CURVE:t,curveOpts:n,hash:r,eddsaOpts:o}=wf(e),s=gf(t,n),i=yf(s,r,o);return xf(e,i)}var Ef=BigInt(0),le=BigInt(1),qi=BigInt(2),Fd=BigInt(3),Bf=BigInt(5),vf=BigInt(8),cn=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
In={p:cn,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:vf,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function Sf(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),
s=cn,c=e*e%s*e%s,a=Gt(c,qi,s)*c%s,f=Gt(a,le,s)*e%s,l=Gt(f,Bf,s)*f%s,u=Gt(l,t,s)*l%s,d=Gt(u,n,s)*u%s,h=Gt(d,r,s)*d%s,p=Gt(h,o,s)*h%s,m=Gt(p,o,s)*h%s,w=Gt(m,t,s)*
l%s;return{pow_p_5_8:Gt(w,qi,s)*e%s,b2:c}}function Af(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}var Ho=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function Zo(e,t){let n=cn,r=Q(t*t*t,n),o=Q(r*r*t,n),s=Sf(e*o).pow_p_5_8,i=Q(e*r*s,n),c=Q(t*i*i,n),a=i,f=Q(i*Ho,n),l=c===e,u=c===
Q(-e,n),d=c===Q(-e*Ho,n);return l&&(i=a),(u||d)&&(i=f),ce(i,n)&&(i=Q(-i,n)),{isValid:l||u,value:i}}var Oe=Et(In.p,{isLE:!0}),_f=Et(In.n,{isLE:!0}),Tf={...In,Fp:Oe,
hash:He,adjustScalarBytes:Af,uvRatio:Zo},ut=Mi(Tf);var Po=Ho,Of=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),kf=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),If=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),Nf=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),Hi=e=>Zo(le,e),Uf=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),$o=e=>ut.Point.
Fp.create(wt(e)&Uf);function Pi(e){let{d:t}=In,n=cn,r=b=>Oe.create(b),o=r(Po*e*e),s=r((o+le)*If),i=BigInt(-1),c=r((i-t*o)*r(o+t)),{isValid:a,value:f}=Zo(s,c),l=r(
f*e);ce(l,n)||(l=r(-l)),a||(f=l),a||(i=o);let u=r(i*(o-le)*Nf-c),d=f*f,h=r((f+f)*c),p=r(u*Of),m=r(le-d),w=r(le+d);return new ut.Point(r(h*w),r(m*p),r(p*w),r(h*m))}
function Rf(e){et(e,64);let t=$o(e.subarray(0,32)),n=Pi(t),r=$o(e.subarray(32,64)),o=Pi(r);return new ee(n.add(o))}var ee=class e extends pr{constructor(t){super(
t)}static fromAffine(t){return new e(ut.Point.fromAffine(t))}assertSame(t){if(!(t instanceof e))throw new Error("RistrettoPoint expected")}init(t){return new e(
t)}static hashToCurve(t){return Rf(tt("ristrettoHash",t,64))}static fromBytes(t){et(t,32);let{a:n,d:r}=In,o=cn,s=x=>Oe.create(x),i=$o(t);if(!G(Oe.toBytes(i),t)||
ce(i,o))throw new Error("invalid ristretto255 encoding 1");let c=s(i*i),a=s(le+n*c),f=s(le-n*c),l=s(a*a),u=s(f*f),d=s(n*r*l-u),{isValid:h,value:p}=Hi(s(d*u)),m=s(
p*f),w=s(p*m*d),b=s((i+i)*m);ce(b,o)&&(b=s(-b));let y=s(a*w),g=s(b*y);if(!h||ce(g,o)||y===Ef)throw new Error("invalid ristretto255 encoding 2");return new e(new ut.
Point(b,y,le,g))}static fromHex(t){return e.fromBytes(tt("ristrettoHex",t,32))}static msm(t,n){return nn(e,ut.Point.Fn,t,n)}toBytes(){let{X:t,Y:n,Z:r,T:o}=this.
ep,s=cn,i=w=>Oe.create(w),c=i(i(r+n)*i(r-n)),a=i(t*n),f=i(a*a),{value:l}=Hi(i(c*f)),u=i(l*c),d=i(l*a),h=i(u*d*o),p;if(ce(o*h,s)){let w=i(n*Po),b=i(t*Po);t=w,n=b,
p=i(u*kf)}else p=d;ce(t*h,s)&&(n=i(-n));let m=i((r-n)*p);return ce(m,s)&&(m=i(-m)),Oe.toBytes(m)}equals(t){this.assertSame(t);let{X:n,Y:r}=this.ep,{X:o,Y:s}=t.ep,
i=f=>Oe.create(f),c=i(n*s)===i(r*o),a=i(r*s)===i(n*o);return c||a}is0(){return this.equals(e.ZERO)}};ee.BASE=new ee(ut.Point.BASE);ee.ZERO=new ee(ut.Point.ZERO);
ee.Fp=Oe;ee.Fn=_f;var Lf={Point:ee};var an="ssh-ed25519",zi="abad-entry",Fi="sha512",$i=`-----BEGIN SSH SIGNATURE-----
`,Zi=`-----END SSH SIGNATURE-----
`,Cf=32,Gi=64,Df=255,Mf=100,qf=512,Lt=(...e)=>q(...e.flatMap(t=>{let n=q(t),r=new Uint8Array(4);return St(r).setUint32(0,n.length),[r,n]})),Go=e=>`${an} ${te(Lt(
an,e))}`,fn="ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"+"A".repeat(43);function zo(e){let t=e.length===fn.length?$e(e.slice(an.length+1))?.slice(-Cf):null;return t&&
Go(t)===e?t:null}function Ft(e){let t=String(e).trim().split(/\s+/,2).join(" "),n=zo(t);if(!n)throw new TypeError('this is not an SSH public key like "ssh-ed255\
19 AAAA..."');return{text:t,bytes:n}}var Hf=e=>"SHA256:"+te(z(Lt(an,Ft(e).bytes))).replace("=",""),mr=e=>e.length<=Df&&e.split("/").every(t=>/^[a-z0-9._@:+-]+$/.
test(t)&&t!=="."&&t!==".."),Ve=e=>e?`owner ${e.owner}
`+[...e.writers,...e.anybody?["anybody"]:[]].map(t=>`writer ${t}
`).join(""):"",br=({owner:e,writers:t,anybody:n})=>e!==fn&&t.length<=(n?0:Mf),Pf=/^abad-entry\/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce [\w-]{1,64}\n(?:if-(count|version) (0|[1-9]\d{0,15})\n)?\n$/;
function ji(e){let[,t,n,r,o="0"]=Pf.exec(e)??[];return!t||!Number.isSafeInteger(Number(o))?null:{cluster:t,topic:n,change:r==="version",ifCount:r==="count"?Number(
o):null}}function Vi(e,t){let n=e.length<=qf&&$e(e.slice($i.length,-Zi.length).replaceAll(`
`,""))?.slice(-Gi);if(!n||n.length!==Gi)return null;let r=q("SSHSIG\0\0\0",Lt(Lt(an,t),zi,W,Fi,Lt(an,n)));return e===$i+te(r).replace(/.{1,70}/g,`$&
`)+Zi?n:null}var Fo=e=>q("SSHSIG",Lt(zi,W,Fi,He(e)));function Ki(e,t,n){let{Point:r}=ut,o=n.subarray(0,32),s=wt(n.subarray(32)),i=r.Fn.create(wt(He(q(o,e,Fo(t)))));
try{return r.BASE.multiplyUnsafe(s).subtract(r.fromBytes(e,!0).multiplyUnsafe(i)).subtract(r.fromBytes(o,!0)).isSmallOrder()}catch{return!1}}var ke=32,jo=72,$f=16,Zf=0,Gf=1,zf=80,Ff=88,Vo=98,ln=new Uint8Array(ke);function yr({topic:e,writer:t,changes:n}){let r=z(n?"c":t?"w":"e",t?Ft(t).bytes:ln,e);return r.
set(z(e).subarray(0,3)),r}var wr=(e,t)=>q(t.digest,Ft(t.writer).bytes,...[t.block,t.index,t.time,t.number].map(Jt),Uint8Array.of(t.change?1:0,e.length),e,Ve(t.policy));
function xr(e){let t=n=>e.length<Vo?0:Number(St(e).getBigUint64(n));return{number:t(Ff),time:t(zf)}}function Yi(e){let t=new TextDecoder().decode(e.subarray(Vo+
e[Vo-1])).split(`
`).slice(0,-1),[n,...r]=t.map(s=>s.slice(s.indexOf(" ")+1)),o=r[0]==="anybody";return{owner:n,writers:o?[]:r,anybody:o}}function Er(e,t,n){let r={count:0n,root:ln},
o=0;for(let s=e;!G(s,ln);o++){let i=n[o];if(v(i&&G(z(i),s),"list","the path does not lead from the signed root"),i[0]===Gf&&i.length===1+$f*ke&&o<2*ke){let a=1+
ke*(o%2?t[o>>1]&15:t[o>>1]>>4);s=i.subarray(a,a+ke);continue}v(i[0]===Zf&&i.length%jo===1,"list","a node of the map is malformed");let c=1;for(;c<i.length&&!G(i.
subarray(c,c+ke),t);)c+=jo;c<i.length&&(r={count:St(i).getBigUint64(c+ke),root:i.subarray(c+ke+8,c+jo)}),s=ln}return v(o===n.length,"list","the path is too long"),
r}function Br(e,t,n,r){let o=t+n.length,s=new Map,i=0;function c(a,f){if(a===f)return ln;let l=s.get(`${a} ${f}`);if(l)return l;if(f<=t||a>=o)l=r[i++]??ln;else if(f-
a===1)l=er(n[a-t]);else{let u=Xi(a,f);l=xn(c(a,u),c(u,f))}return s.set(`${a} ${f}`,l),l}return v(G(c(0,e.count),e.root)&&i===r.length,"range","the entries are n\
ot those of the signed list"),c}function Xi(e,t){let n=1;for(;2*n<t-e;)n*=2;return e+n}function gr(e,t,n,r){if(t<=n||e>=r)return[[e,t]];if(e>=n&&t<=r)return[];let o=Xi(
e,t);return[...gr(e,o,n,r),...gr(o,t,n,r)]}var Wi=1e3,Qi=32;function vr(e){let t=e??fn;return v(typeof t=="string"&&zo(t),"encoding","a writer's key is malformed"),t}var jf=e=>({owner:vr(e.any("owner")),
writers:e.array("writers").map(vr),anybody:e.flag("anybody")});function Vf(e){let t=new J(e??{});return{number:t.integer("number"),block:t.integer("block"),index:t.
integer("index"),time:t.integer("time"),writer:vr(t.any("writer")),digest:t.hex("digest",Qi),change:t.flag("change"),policy:t.any("policy")===null?null:jf(t.object(
"policy")),pruned:t.flag("pruned"),header:t.string("header"),value:t.base64("value"),signature:t.string("signature")}}function Ie(e){let t=new J(e),n=t.array("e\
ntries");v(n.length<=Wi,"encoding",`the page has more than ${Wi} entries`);let r={cluster:Z(t.hex("cluster",Qi)),topic:t.string("topic"),writer:t.any("writer")===
null?null:vr(t.any("writer")),changes:t.flag("changes"),height:t.integer("height"),count:t.integer("count"),offset:t.integer("offset"),entries:n.map(Vf),named:t.
string("key"),proof:t.base64("proof")};return v(mr(r.topic),"encoding","no topic can have this name"),v(!(r.changes&&r.writer),"encoding","the page is of two li\
sts"),r}var Kf=At({header:Se,root:mt,certificate:it,links:je},{links:[]}),Nn=At({head:Kf,nodes:Zt(it),hashes:Zt(mt),before:it},{nodes:[],hashes:[],before:W}),Ji=({from:e,
since:t},{number:n,time:r})=>n<(e??0)||r<new Date(t||0).getTime();function Yf(e,t){let{policy:n}=t,r=`entry ${t.number}`;if(v(t.change||!n||t.number===1&&Ve(n)===
`owner ${t.writer}
`,"entry",`${r} cannot have set this policy`),t.pruned&&t.header===""&&t.value.length===0&&t.signature==="")return;let o=Ft(t.writer).bytes,s=ji(t.header),i=Vi(
t.signature,o),c=q(t.header,t.value);v(s&&i&&t.value.length>0&&t.writer!==fn,"entry",`${r} is malformed`),v(!t.pruned&&G(z(o,c),t.digest),"entry",`${r}: its hea\
der, value, writer and digest do not fit together`),v(s.cluster===e.cluster&&s.topic===e.topic,"entry",`${r} is signed for another cluster or topic`),v(t.change===
s.change&&(!t.change||n&&br(n)&&G(t.value,q(Ve(n)))),"entry",`${r} is not the change that is signed`),v(s.ifCount===null||s.ifCount+1===t.number,"entry",`${r} i\
s signed for another number`),v(Ki(o,c,i),"entry",`${r}: the signature does not match the message and the writer's key`)}var Ke=class{query;count=0;#t;#e;#n;constructor(t,n){
if(this.#t=t===null?null:ot(t),this.query={...n,...n.writer&&{writer:Ft(n.writer).text}},n.since&&Number.isNaN(new Date(n.since).getTime()))throw new TypeError(
"since is not a time")}check(t){let n=Ie(t),r=this.#t&&Tt(Nn,n.proof,"encoding"),{cluster:o,topic:s,writer:i,changes:c,height:a,count:f,offset:l,entries:u}=n,d=l+
u.length;this.#r(n);for(let p of u)Yf(n,p);let h=this.#t&&r&&this.#s(this.#t,n,r);return h&&(this.count=f),u.length>0&&([this.count,this.#e,this.#n]=[Math.max(this.
count,d),u.at(-1),h?.root]),(u.length>0||this.query.last)&&(this.query={topic:s,...i&&{writer:i},...c&&{changes:c},offset:d}),{cluster:o,topic:s,height:a,count:f,
offset:l,end:d>=f,signed:h?.signed??null,entries:u.map(({number:p,block:m,index:w,time:b,writer:y,digest:g,change:x,policy:A,pruned:T,value:_})=>({number:p,block:m,
index:w,time:new Date(b),writer:y,digest:Z(g),change:x,policy:A,pruned:T,value:T?null:_}))}}#r({topic:t,writer:n,changes:r,count:o,offset:s,entries:i}){let c=this.
query,a=!n&&!r;v(t===c.topic&&r===!!c.changes&&n===(c.writer||null),"order","the page is of another topic or list"),v(o>=this.count,"order",`the list has shrunk\
 from ${this.count} entries to ${o}`);let f=s;c.last?f=o-Math.min(o,c.last):c.from&&a?f=Math.min(c.from-1,o):!c.from&&!c.since&&(f=Math.min(c.offset??0,o)),v(s===
f&&i.length<=o-s&&(i.length>0||s===o),"order",`the page has ${i.length} of ${o} entries after the first ${s}, and should begin after ${f}`),i.forEach((l,u)=>{let d=i[u-
1]??this.#e;v((!a||l.number===s+u+1)&&!Ji(c,l)&&(!n||l.writer===n)&&(r?l.policy:!l.change),"order",`entry ${l.number} does not belong at place ${s+u+1} of the l\
ist`),v(!d||d.block<l.block||d.block===l.block&&d.index<l.index,"order",`entry ${l.number} is not after entry ${d?.number} in the log`)})}#s(t,n,{head:r,nodes:o,
hashes:s,before:i}){let{count:c,offset:a}=n,{header:f}=r,l=z(f.encoded),u=this.query;v(f.height===BigInt(n.height)&&Z(f.cluster)===n.cluster,"block","the head i\
s of another block or cluster than the page");let d=Er(r.root,yr(n),o);v(d.count===BigInt(c),"range",`the list has ${d.count} entries, not ${c}`),v(a>0==i.length>
0,"range","the record before the entries is missing, or there can be none");let h=n.entries.map(w=>wr(n.topic,w)),p=Br({count:c,root:d.root},Math.max(a-1,0),a>0?
[i,...h]:h,s);v(!this.#n||G(this.#n,p(0,a)),"range","the page continues other entries than those before it: has there been a forced restart?"),v(a===0||!(u.from||
u.since)||Ji(u,xr(i)),"range","the page leaves out the entry before it");let{key:m}=hr(t,r.links,{named:n.named,message:q("abad/topics/v1",l,r.root),certificate:r.
certificate},"head");return{root:p(0,a+h.length),signed:{era:Number(f.era),time:new Date(Number(f.time)),hash:Z(l),key:m.hex}}}};var Xf=0xe677d21fdbff;function tc(e,t){if(t!==void 0&&!(Number.isSafeInteger(t)&&Number(t)>=1))throw new TypeError(`${e} is not an integer from 1 on`);return Number(
t??0)}function ec(e,t){if(t===void 0)return 0;let n=typeof t=="string"&&/^\d{4}-\d\d-\d\d($|[T ]\d\d:)/.test(t)?t:"",r=n.slice(0,10),o=t instanceof Date?t.getTime():
Date.parse(n);if(Number.isNaN(o)||n&&new Date(r).toISOString().slice(0,10)!==r)throw new TypeError(`${e} is neither a Date nor a text like "2027-01-31" or "2027\
-01-31T12:00:00Z"`);return Math.max(1,o+Number(/\.\d{3}0*[1-9]/.test(n)))}var Ye=class e{constructor({from:t,to:n,since:r,until:o}){this.from=t,this.to=n,this.since=
r,this.until=o}static of(t={}){if(Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError("a range is an object with from, to, since or until");
let{from:n,to:r,since:o,until:s,...i}=t,[c]=Object.keys(i);if(c!==void 0)throw new TypeError(`a range has from, to, since and until, but no ${JSON.stringify(c)}`);
let a=new e({from:tc("from",n),to:tc("to",r),since:ec("since",o),until:ec("until",s)});if(a.#t)throw new TypeError(a.#t);return a}static statedBy(t){let n=new J(
new J(t).any("range")??{}),r=new e({from:n.integer("from"),to:n.integer("to"),since:n.integer("since"),until:n.integer("until")});return v(!r.#t,"encoding",r.#t),
r}get#t(){let{from:t,to:n,since:r,until:o}=this;return Math.max(r,o)>Xf?"a bound of the range is too large":t&&r||n&&o?"a range begins with either from or since\
, and ends with either to or until":n&&n<t||o&&o<=r?"the range ends before it begins":""}get none(){return!(this.from||this.to||this.since||this.until)}get range(){
let{from:t,to:n,since:r,until:o}=this;return{...t&&{from:t},...n&&{to:n},...r&&{since:new Date(r)},...o&&{until:new Date(o)}}}below({number:t,time:n}){return t<
this.from||Number(n)<this.since}beyond({number:t,time:n,change:r}){return this.until>0&&Number(n)>=this.until||this.to>0&&t+(r?1:0)>this.to}closedBy(t,n){return this.
beyond(t)||!n&&this.to>0&&t.number===this.to}needEnded({count:t,signed:n}){v(t>=this.to,"complete",`the range has not ended: the topic has only ${t} entries`),v(
!(Number(n?.time)<this.until),"complete","the range has not ended: the last block is older than until, so entries before that time may follow")}};function nc(e){let t=e.length<24?[128+e.length]:[152,e.length];return e.length===0?q():q(Uint8Array.of(2,...t),...e.flatMap(n=>[Uint8Array.of(88,32),n]))}function Wf(e,t){
let n=Ie(e),{proof:r,count:o,offset:s}=n,{head:i,nodes:c,hashes:a,before:f}=Tt(Nn,r,"encoding"),l=Math.max(s-1,0),u=[...s>0?[f]:[],...n.entries.map(b=>wr(n.topic,
b))],d=Br({count:o,root:Er(i.root,yr(n),c).root},l,u,a),h=gr(0,o,l,s+t).map(([b,y])=>d(b,y)),p=r.length-(s>0?(f.length<256?3:4)+f.length:0),m=p-nc(a).length,w=r[0]-
Math.sign(a.length)+Math.sign(h.length);return te(q(Uint8Array.of(w),r.subarray(1,m),nc(h),r.subarray(p)))}async function Qf(e,t){let n=Ye.of(e),{from:r,since:o}=n.
range,s=[],i=0;for(let c of[!1,!0])for await(let{page:a,document:f}of t({changes:c,...r&&{from:r},...o&&{since:o}},i)){c||n.needEnded(a);let l={...f},u=a.entries.
findIndex(d=>n.closedBy(d,c))+1;if(delete l.range,s.push(l),i=a.height,u!==0){if([l.entries,l.proof]=[l.entries.slice(0,u),Wf(f,u)],n.beyond(a.entries[u-1])){let d=Object.
entries(l.entries[u-1]).filter(([h])=>!["header","value","signature"].includes(h));l.entries[u-1]={...Object.fromEntries(d),pruned:!0}}break}}return n.none||(s[0]=
{range:Object.fromEntries(Object.entries(n).filter(([,c])=>c>0)),...s[0]}),s}var Sr=class{pages=[];items=[];before=null;constructor(t,n){this.checker=new Ke(t,n)}get last(){return this.pages[this.pages.length-1]}add(t,n){let r=this.checker.
check(t);this.items.length===0&&r.offset>0&&(this.before=Tt(Nn,n,"encoding").before),this.pages.push(r),this.items.push(...r.entries)}spans(t){let n=this.items.
at(-1),r=n&&t.closedBy(n,!!this.checker.query.changes);return(!this.before||t.below(xr(this.before)))&&(this.last.end||r)}};function rc(e,t,n){let r=t.last;v(t.
spans(e),"complete","entries are left out at the beginning or the end"),e.needEnded(r),n&&(v(n.spans(e),"complete","changes of the policy are left out"),v(n.last.
height>=r.height&&(r.height===0||n.last.signed?.era===r.signed?.era),"complete","the changes of the policy are of an earlier block or another era than the entri\
es"))}function Jf(e){let t=e[0]<<8|e[1];return new TextDecoder(t===65534?"utf-16le":t===65279?"utf-16be":"utf-8").decode(e)}function oc(e){if(e instanceof ArrayBuffer||
e instanceof Uint8Array)return oc(Jf(new Uint8Array(e)));if(typeof e=="string")try{return e.trim().split(/(?<=\})[ \t\r]*\n\s*(?=\{)/).flatMap(t=>JSON.parse(t))}catch{
throw new rt("encoding","the text is neither lines of JSON nor a JSON array")}if(typeof e=="object"&&e!==null&&Symbol.iterator in e)return e;if(Object.prototype.
toString.call(e)==="[object Object]")return[e];throw new TypeError("the proof of a topic is an array of pages, one page, or the text or bytes of a file with the\
m")}function Ko(e,t,n){ot(e);let r=Ye.of(n),o=r,s=r,i,c;for(let y of oc(t)){let g=Ie(y),x=Ye.statedBy(y);i?!c&&g.changes&&(!s.none||i.last.end)&&(c=new Sr(e,{topic:i.
last.topic,changes:!0,offset:s.none?0:g.offset})):([o,s]=[x,r.none?x:r],i=new Sr(e,{topic:g.topic,offset:g.offset})),(c??i).add(y,g.proof)}v(i,"complete","it ha\
s no pages");let a=s.none&&!c&&i.pages.length===1&&i.items.length===1;v(a||c||o.none&&!r.none,"complete","it is not of a single entry, and lacks the changes of \
the policy"),o.none||rc(o,i,c),a||rc(s,i,c);let{cluster:f,topic:l,height:u,signed:d,count:h}=i.last,p=y=>!s.below(y)&&!s.beyond(y),m=i.items.filter(p),w=c?.items.
filter(y=>p(y)&&y.block<=u)??[],b=c?.items.findLast(y=>s.below(y))?.policy??(c?.before?Yi(c.before):null);return{cluster:f,topic:l,height:u,era:d?.era??0,signed:d,
count:h,complete:s.none&&!a,range:s.none?null:s.range,entries:m,missing:m.filter(y=>y.pruned).length,changes:w,policy:w.at(-1)?.policy??b,initialPolicy:b}}function ue(e,t,n,r,o){return e=e+t+o|0,r=ht(r^e,16),n=n+r|0,t=ht(t^n,12),{a:e,b:t,c:n,d:r}}function de(e,t,n,r,o){return e=e+t+o|0,r=ht(r^e,8),n=n+r|0,t=ht(t^n,
7),{a:e,b:t,c:n,d:r}}function sc(e,t,n,r,o,s,i,c,a,f,l,u,d,h,p,m,w,b,y,g){let x=0;for(let A=0;A<r;A++)({a:o,b:a,c:d,d:w}=ue(o,a,d,w,n[t+e[x++]])),{a:o,b:a,c:d,d:w}=de(o,a,d,w,n[t+e[x++]]),
{a:s,b:f,c:h,d:b}=ue(s,f,h,b,n[t+e[x++]]),{a:s,b:f,c:h,d:b}=de(s,f,h,b,n[t+e[x++]]),{a:i,b:l,c:p,d:y}=ue(i,l,p,y,n[t+e[x++]]),{a:i,b:l,c:p,d:y}=de(i,l,p,y,n[t+e[x++]]),
{a:c,b:u,c:m,d:g}=ue(c,u,m,g,n[t+e[x++]]),{a:c,b:u,c:m,d:g}=de(c,u,m,g,n[t+e[x++]]),{a:o,b:f,c:p,d:g}=ue(o,f,p,g,n[t+e[x++]]),{a:o,b:f,c:p,d:g}=de(o,f,p,g,n[t+e[x++]]),
{a:s,b:l,c:m,d:w}=ue(s,l,m,w,n[t+e[x++]]),{a:s,b:l,c:m,d:w}=de(s,l,m,w,n[t+e[x++]]),{a:i,b:u,c:d,d:b}=ue(i,u,d,b,n[t+e[x++]]),{a:i,b:u,c:d,d:b}=de(i,u,d,b,n[t+e[x++]]),
{a:c,b:a,c:h,d:y}=ue(c,a,h,y,n[t+e[x++]]),{a:c,b:a,c:h,d:y}=de(c,a,h,y,n[t+e[x++]]);return{v0:o,v1:s,v2:i,v3:c,v4:a,v5:f,v6:l,v7:u,v8:d,v9:h,v10:p,v11:m,v12:w,v13:b,
v14:y,v15:g}}var ic=1024,cc=64,Ar=32,fc=8,tl=1,el=2,nl=4,rl=8,lc=7,Un=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
ol=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],_r=new Uint8Array(16*lc);_r.forEach((e,t)=>_r[t]=t<16?t:_r[(t&-16)-16+ol[t&15]]);function ac(e,t,n,r){let o=Un.slice(),
s=new Uint32Array(16);for(let i=0;i<e.length;i+=cc){let c=Math.min(cc,e.length-i),a=(i===0?n:0)|(i+c===e.length?r:0);s.fill(0);for(let l=0;l<c;l++)s[l>>2]|=e[i+
l]<<8*(l&3);let f=sc(_r,0,s,lc,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],Un[0],Un[1],Un[2],Un[3],t,0,c,a);o.set([f.v0^f.v8,f.v1^f.v9,f.v2^f.v10,f.v3^f.v11,f.v4^f.
v12,f.v5^f.v13,f.v6^f.v14,f.v7^f.v15])}return new Uint8Array(Ar).map((i,c)=>o[c>>2]>>>8*(c&3))}var un=e=>e.length<fc?0:Number(St(e).getBigUint64(0,!0));function Tr(e,t,n,r){
let o=new Uint8Array(r-n),s=fc;function i(c,a,f,l){if(a<=n||c>=r)return!0;let u=a-c<=ic,d=e.subarray(s,s+=u?a-c:2*Ar);if(s>e.length)return!1;if(u)return o.set(d.
subarray(Math.max(n-c,0),r-c),Math.max(c-n,0)),G(ac(d,c/ic,tl,el|l),f);let h=c+2**(31-Math.clz32(a-c-1));return G(ac(d,0,nl,l),f)&&i(c,h,d.subarray(0,Ar),0)&&i(
h,a,d.subarray(Ar),0)}return i(0,un(e),t,rl)&&s===e.length?o:null}var he=16,Xo=16,Or=4,Yo=4,uc=he+1+Or,sl=8<<20;function Wo({digest:e,countSlice:t},n){let r=un(t);v(r>=Xo+uc+Yo&&r<=sl,n,"no batch has this size");let o=Tr(t,e,r-
Yo,r);v(o,n,"the count slice does not match the batch's digest");let s=St(o).getUint32(0);return v(Xo+uc*s+Yo<=r,n,"the batch is too small for its count"),s}function dc(e){
let{digest:t,record:n,endsSlice:r,recordSlice:o}=e,s=Wo(e,"record"),i=un(e.countSlice);v(n<s,"record","the batch has no such record"),v(un(r)===i&&un(o)===i,"re\
cord","the slices name different sizes");let c=i-Or*(s-n),a=Tr(r,t,c-(n===0?1:2)*Or,c);v(a,"record","the ends slice does not match the batch's digest");let f=n===
0?Xo:St(a).getUint32(0),l=St(a).getUint32(a.length-Or);v(f===e.begin,"record","the record begins elsewhere"),v(f+he<l&&l<=i,"record","the record's bounds are im\
possible");let u=Tr(o,t,f,l);return v(u,"record","the record slice does not match the batch's digest"),u}var il=4096,Qo=4,Jo=Zt(Se,il),pc=At({headers:Jo,certificate:it,links:je},{headers:[],links:[]});function hc(e,t,n,{headers:r,certificate:o,links:s}){let i=n;for(let c of r)
v(G(c.previous,z(i.encoded)),"headers","a header does not follow the one before it"),i=c;return{...hr(e,s,{named:t,message:Jn(i),certificate:o},"block"),signed:Number(
i.height)}}function mc(e,t,n,r,o){try{return hc(e,t,n,r)}catch(s){if(!o||!(s instanceof rt))throw s;try{return hc(e,"",n,o)}catch(i){throw i instanceof rt?s:i}}}var cl=At({digest:mt,countSlice:it,skip:it},{skip:W}),al=At({batches:Zt(cl,Qn),clock:Be,horizon:Be},{clock:0n,horizon:0n}),ts=(e,t)=>((e[t>>>3]??0)>>(t&7)&1)===
1;function gc(e,t){let n=0;for(let r=0;r<t;r++)ts(e,r)&&n++;return n}function fl(e){let t=Wo(e,"index"),{skip:n}=e;v(n.length===0||n.length===Math.ceil(t/8),"in\
dex","a batch's skip has the wrong size");let r=t-gc(n,8*n.length);return v(r>=0,"index","a batch skips more records than it has"),r}var bc=e=>e.reduce((t,n)=>t+
n,0);function yc(e,t){let{batches:n,clock:r,horizon:o}=Tt(al,t,"index"),s=n.map(tr);r&&s.push(z("clock",Jt(r))),o&&s.push(z("horizon",Jt(o))),v(s.length===e.leaves&&
G(Xn(s),e.header.root),"index","the batches are not those of the block");let i=n.map(fl),c=n[e.place];return v(BigInt(bc(i))===e.header.values,"index","the batc\
hes do not add up to the block's values"),v(c&&G(c.digest,e.digest)&&G(c.skip,e.skip),"index","the value's batch is not at its place"),bc(i.slice(0,e.place))+e.
record-gc(e.skip,e.record)}function wc(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function ll(e){if(typeof e!="boolean")throw new Error(`b\
oolean expected, not ${e}`)}function gt(e,...t){if(!wc(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("Uint8Array expected of length "+t+", \
got length="+e.length)}function Rn(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function es(e,t){gt(e);let n=t.outputLen;if(e.length<n)throw new Error("digestInto() expects output buffer of length at least "+n)}function xc(e){return new Uint8Array(
e.buffer,e.byteOffset,e.byteLength)}function jt(e){return new Uint32Array(e.buffer,e.byteOffset,Math.floor(e.byteLength/4))}function Vt(...e){for(let t=0;t<e.length;t++)
e[t].fill(0)}function dn(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}var ul=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function dl(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function hn(e){if(typeof e=="string")e=dl(e);else if(wc(e))e=Xe(e);else throw new Error("Uint8Array expected, got "+typeof e);return e}function Ec(e,t){if(e.length!==t.length)return!1;let n=0;for(let r=0;r<e.length;r++)n|=e[r]^t[r];return n===0}var Bc=(e,t)=>{function n(r,...o){if(gt(r),!ul)throw new Error("Non little-endian hardware is not yet supported");if(e.nonceLength!==void 0){let l=o[0];if(!l)throw new Error(
"nonce / iv required");e.varSizeNonce?gt(l):gt(l,e.nonceLength)}let s=e.tagLength;s&&o[1]!==void 0&&gt(o[1]);let i=t(r,...o),c=(l,u)=>{if(u!==void 0){if(l!==2)throw new Error(
"cipher output not supported");gt(u)}},a=!1;return{encrypt(l,u){if(a)throw new Error("cannot encrypt() twice with same key + nonce");return a=!0,gt(l),c(i.encrypt.
length,u),i.encrypt(l,u)},decrypt(l,u){if(gt(l),s&&l.length<s)throw new Error("invalid ciphertext length: smaller than tagLength="+s);return c(i.decrypt.length,
u),i.decrypt(l,u)}}}return Object.assign(n,e),n};function vc(e,t,n=!0){if(t===void 0)return new Uint8Array(e);if(t.length!==e)throw new Error("invalid output le\
ngth, expected "+e+", got: "+t.length);if(n&&!Ln(t))throw new Error("invalid output, must be aligned");return t}function kr(e,t,n,r){if(typeof e.setBigUint64=="\
function")return e.setBigUint64(t,n,r);let o=BigInt(32),s=BigInt(4294967295),i=Number(n>>o&s),c=Number(n&s),a=r?4:0,f=r?0:4;e.setUint32(t+a,i,r),e.setUint32(t+f,
c,r)}function Sc(e,t,n){ll(n);let r=new Uint8Array(16),o=dn(r);return kr(o,0,BigInt(t),n),kr(o,8,BigInt(e),n),r}function Ln(e){return e.byteOffset%4===0}function Xe(e){
return Uint8Array.from(e)}var pe=16,rs=new Uint8Array(16),ne=jt(rs),hl=225,pl=(e,t,n,r)=>{let o=r&1;return{s3:n<<31|r>>>1,s2:t<<31|n>>>1,s1:e<<31|t>>>1,s0:e>>>1^hl<<24&-(o&1)}},Ct=e=>(e>>>
0&255)<<24|(e>>>8&255)<<16|(e>>>16&255)<<8|e>>>24&255|0;function ml(e){e.reverse();let t=e[15]&1,n=0;for(let r=0;r<e.length;r++){let o=e[r];e[r]=o>>>1|n,n=(o&1)<<
7}return e[0]^=-t&225,e}var bl=e=>e>64*1024?8:e>1024?4:2,Ir=class{constructor(t,n){this.blockLen=pe,this.outputLen=pe,this.s0=0,this.s1=0,this.s2=0,this.s3=0,this.
finished=!1,t=hn(t),gt(t,16);let r=dn(t),o=r.getUint32(0,!1),s=r.getUint32(4,!1),i=r.getUint32(8,!1),c=r.getUint32(12,!1),a=[];for(let p=0;p<128;p++)a.push({s0:Ct(
o),s1:Ct(s),s2:Ct(i),s3:Ct(c)}),{s0:o,s1:s,s2:i,s3:c}=pl(o,s,i,c);let f=bl(n||1024);if(![1,2,4,8].includes(f))throw new Error("ghash: invalid window size, expec\
ted 2, 4 or 8");this.W=f;let u=128/f,d=this.windowSize=2**f,h=[];for(let p=0;p<u;p++)for(let m=0;m<d;m++){let w=0,b=0,y=0,g=0;for(let x=0;x<f;x++){if(!(m>>>f-x-
1&1))continue;let{s0:T,s1:_,s2:U,s3:B}=a[f*p+x];w^=T,b^=_,y^=U,g^=B}h.push({s0:w,s1:b,s2:y,s3:g})}this.t=h}_updateBlock(t,n,r,o){t^=this.s0,n^=this.s1,r^=this.s2,
o^=this.s3;let{W:s,t:i,windowSize:c}=this,a=0,f=0,l=0,u=0,d=(1<<s)-1,h=0;for(let p of[t,n,r,o])for(let m=0;m<4;m++){let w=p>>>8*m&255;for(let b=8/s-1;b>=0;b--){
let y=w>>>s*b&d,{s0:g,s1:x,s2:A,s3:T}=i[h*c+y];a^=g,f^=x,l^=A,u^=T,h+=1}}this.s0=a,this.s1=f,this.s2=l,this.s3=u}update(t){Rn(this),t=hn(t),gt(t);let n=jt(t),r=Math.
floor(t.length/pe),o=t.length%pe;for(let s=0;s<r;s++)this._updateBlock(n[s*4+0],n[s*4+1],n[s*4+2],n[s*4+3]);return o&&(rs.set(t.subarray(r*pe)),this._updateBlock(
ne[0],ne[1],ne[2],ne[3]),Vt(ne)),this}destroy(){let{t}=this;for(let n of t)n.s0=0,n.s1=0,n.s2=0,n.s3=0}digestInto(t){Rn(this),es(t,this),this.finished=!0;let{s0:n,
s1:r,s2:o,s3:s}=this,i=jt(t);return i[0]=n,i[1]=r,i[2]=o,i[3]=s,t}digest(){let t=new Uint8Array(pe);return this.digestInto(t),this.destroy(),t}},ns=class extends Ir{constructor(t,n){
t=hn(t),gt(t);let r=ml(Xe(t));super(r,n),Vt(r)}update(t){t=hn(t),Rn(this);let n=jt(t),r=t.length%pe,o=Math.floor(t.length/pe);for(let s=0;s<o;s++)this._updateBlock(
Ct(n[s*4+3]),Ct(n[s*4+2]),Ct(n[s*4+1]),Ct(n[s*4+0]));return r&&(rs.set(t.subarray(o*pe)),this._updateBlock(Ct(ne[3]),Ct(ne[2]),Ct(ne[1]),Ct(ne[0])),Vt(ne)),this}digestInto(t){
Rn(this),es(t,this),this.finished=!0;let{s0:n,s1:r,s2:o,s3:s}=this,i=jt(t);return i[0]=n,i[1]=r,i[2]=o,i[3]=s,t.reverse()}};function Ac(e){let t=(r,o)=>e(o,r.length).
update(hn(r)).digest(),n=e(new Uint8Array(16),0);return t.outputLen=n.outputLen,t.blockLen=n.blockLen,t.create=(r,o)=>e(r,o),t}var os=Ac((e,t)=>new Ir(e,t)),gl=Ac(
(e,t)=>new ns(e,t));var is=16,yl=4,Nr=new Uint8Array(is),wl=283;function cs(e){return e<<1^wl&-(e>>7)}function _c(e,t){let n=0;for(;t>0;t>>=1)n^=e&-(t&1),e=cs(e);return n}var xl=(()=>{
let e=new Uint8Array(256);for(let n=0,r=1;n<256;n++,r^=cs(r))e[n]=r;let t=new Uint8Array(256);t[0]=99;for(let n=0;n<255;n++){let r=e[255-n];r|=r<<8,t[e[n]]=(r^r>>
4^r>>5^r>>6^r>>7^99)&255}return Vt(e),t})();var El=e=>e<<24|e>>>8,ss=e=>e<<8|e>>>24;function Bl(e,t){if(e.length!==256)throw new Error("Wrong sbox length");let n=new Uint32Array(256).map((f,l)=>t(e[l])),r=n.map(ss),o=r.map(ss),s=o.map(ss),i=new Uint32Array(
256*256),c=new Uint32Array(256*256),a=new Uint16Array(256*256);for(let f=0;f<256;f++)for(let l=0;l<256;l++){let u=f*256+l;i[u]=n[f]^r[l],c[u]=o[f]^s[l],a[u]=e[f]<<
8|e[l]}return{sbox:e,sbox2:a,T0:n,T1:r,T2:o,T3:s,T01:i,T23:c}}var Oc=Bl(xl,e=>_c(e,3)<<24|e<<16|e<<8|_c(e,2));var vl=(()=>{let e=new Uint8Array(16);for(let t=0,n=1;t<16;t++,n=cs(n))e[t]=n;return e})();function Sl(e){gt(e);let t=e.length;if(![16,24,32].includes(t))throw new Error(
"aes: invalid key size, should be 16, 24 or 32, got "+t);let{sbox2:n}=Oc,r=[];Ln(e)||r.push(e=Xe(e));let o=jt(e),s=o.length,i=a=>Cn(n,a,a,a,a),c=new Uint32Array(
t+28);c.set(o);for(let a=s;a<c.length;a++){let f=c[a-1];a%s===0?f=i(El(f))^vl[a/s-1]:s>6&&a%s===4&&(f=i(f)),c[a]=c[a-s]^f}return Vt(...r),c}function Ur(e,t,n,r,o,s){return e[n<<8&65280|r>>>8&255]^t[o>>>8&65280|s>>>24&255]}function Cn(e,t,n,r,o){return e[t&255|n&65280]|e[r>>>16&255|o>>>16&65280]<<16}
function Tc(e,t,n,r,o){let{sbox2:s,T01:i,T23:c}=Oc,a=0;t^=e[a++],n^=e[a++],r^=e[a++],o^=e[a++];let f=e.length/4-2;for(let p=0;p<f;p++){let m=e[a++]^Ur(i,c,t,n,r,
o),w=e[a++]^Ur(i,c,n,r,o,t),b=e[a++]^Ur(i,c,r,o,t,n),y=e[a++]^Ur(i,c,o,t,n,r);t=m,n=w,r=b,o=y}let l=e[a++]^Cn(s,t,n,r,o),u=e[a++]^Cn(s,n,r,o,t),d=e[a++]^Cn(s,r,
o,t,n),h=e[a++]^Cn(s,o,t,n,r);return{s0:l,s1:u,s2:d,s3:h}}function Rr(e,t,n,r,o){gt(n,is),gt(r),o=vc(r.length,o);let s=n,i=jt(s),c=dn(s),a=jt(r),f=jt(o),l=t?0:12,u=r.length,d=c.getUint32(l,t),{s0:h,s1:p,s2:m,s3:w}=Tc(e,
i[0],i[1],i[2],i[3]);for(let y=0;y+4<=a.length;y+=4)f[y+0]=a[y+0]^h,f[y+1]=a[y+1]^p,f[y+2]=a[y+2]^m,f[y+3]=a[y+3]^w,d=d+1>>>0,c.setUint32(l,d,t),{s0:h,s1:p,s2:m,
s3:w}=Tc(e,i[0],i[1],i[2],i[3]);let b=is*Math.floor(a.length/yl);if(b<u){let y=new Uint32Array([h,p,m,w]),g=xc(y);for(let x=b,A=0;x<u;x++,A++)o[x]=r[x]^g[A];Vt(
y)}return o}function Al(e,t,n,r,o){let s=o?o.length:0,i=e.create(n,r.length+s);o&&i.update(o);let c=Sc(8*r.length,8*s,t);i.update(r),i.update(c);let a=i.digest();return Vt(
c),a}var kc=Bc({blockSize:16,nonceLength:12,tagLength:16,varSizeNonce:!0},function(t,n,r){if(n.length<8)throw new Error("aes/gcm: invalid nonce length");let o=16;
function s(c,a,f){let l=Al(os,!1,c,f,r);for(let u=0;u<a.length;u++)l[u]^=a[u];return l}function i(){let c=Sl(t),a=Nr.slice(),f=Nr.slice();if(Rr(c,!1,f,f,a),n.length===
12)f.set(n);else{let u=Nr.slice(),d=dn(u);kr(d,8,BigInt(n.length*8),!1);let h=os.create(a).update(n).update(u);h.digestInto(f),h.destroy()}let l=Rr(c,!1,f,Nr);return{
xk:c,authKey:a,counter:f,tagMask:l}}return{encrypt(c){let{xk:a,authKey:f,counter:l,tagMask:u}=i(),d=new Uint8Array(c.length+o),h=[a,f,l,u];Ln(c)||h.push(c=Xe(c)),
Rr(a,!1,l,c,d.subarray(0,c.length));let p=s(f,u,d.subarray(0,d.length-o));return h.push(p),d.set(p,c.length),Vt(...h),d},decrypt(c){let{xk:a,authKey:f,counter:l,
tagMask:u}=i(),d=[a,f,u,l];Ln(c)||d.push(c=Xe(c));let h=c.subarray(0,-o),p=c.subarray(-o),m=s(f,u,h);if(d.push(m),!Ec(m,p))throw new Error("aes/gcm: invalid gha\
sh tag");let w=Rr(a,!1,l,h);return Vt(...d),w}}});var Lr="abad/sealed/v1",as="abad/envelope/v1",fs=8,_l=32,ls=96,Tl=16,Ol=64,Ic=64,Nc=128,kl={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},Dt=class extends Error{name="Shut";constructor(t){super(kl[t]),this.reason=t}},Cr=e=>z(e.bytes).subarray(
0,fs),Uc=e=>Math.max(Ic,2**(32-Math.clz32(e))),Rc=e=>q("abad/opened/v1",e),Lc=(e,t,n,r)=>kc(z("abad/kem/v1",e.subarray(-ls),Co(zt.pairing(t,n))),new Uint8Array(
12),q(e,r));function Cc(e,t,n,r,o){let s=ur(),i=q(o),c=new Uint8Array(Uc(i.length));return c.set(i),c[i.length]=Nc,e=q(e,Do(zt.G2.Point.BASE,s).toBytes(!0)),q(e,
Lc(e,Do(lr(n),s),t.point,r).encrypt(c))}function Dc(e,t,n){let r=e.length-n-ls-Tl;if(!G(e.subarray(0,t.length),q(t))||r<Ic||r!==Uc(r-1))throw new Dt("malformed")}
function Mc(e,t,n,r){let o=q(e.subarray(0,t+ls)),s=Lo(o.subarray(t)),i=Ro(n);if(!s||!i)throw new Dt("garbled");let c;try{c=Lc(o,i,s,r).decrypt(e.subarray(o.length))}catch{
throw new Dt("garbled")}let a=c.findLastIndex(f=>f!==0);if(c[a]!==Nc)throw new Dt("garbled");return c.slice(0,a)}function Il(e,t,n){let{Point:r}=ut,o=n.subarray(
0,32),s=r.Fn.create(wt(He(q(o,e,t))));try{return G(r.BASE.multiplyUnsafe(wt(n.subarray(32))).subtract(r.fromBytes(q(e),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function Dn(e){let t=Lr.length+fs,n=t+he,r=n+_l,o=e.subarray(0,-Ol);Dc(o,Lr,r);let s=o.subarray(n,r);if(!Il(s,o,e.subarray(o.length)))throw new Dt("fo\
rged");return{keyID:o.subarray(Lr.length,t),id:o.subarray(t,n),message:Rc(s),open:i=>Mc(o,r,i,W)}}function Nl(e,t,n){let r=ot(e),o=$t(t);if(o?.length!==he)throw new TypeError(
"an id has 32 hexadecimal digits");let s=ut.utils.randomSecretKey(),i=ut.getPublicKey(s),c=Cc(q(Lr,Cr(r),o,i),r,Rc(i),W,n);return q(c,ut.sign(c,s))}var Ul=(e,t)=>Dn(
e).open($t(t)??W);function Rl(e,t,n,r){let o=ot(e);return Cc(q(as,Cr(o)),o,kn(t),n,r)}function Ll(e,t,n){let r=as.length+fs;return Dc(e,as,r),Mc(e,r,$t(t)??W,n)}
var Cl=(e,t,n)=>ot(e).signed(kn(t),$t(n)??W);function Dl(e,t){let{bytes:n,point:r}=ot(e),o=kn(t);return{key:n.slice(),message:o,pairing:zt.pairing(lr(o),r)}}var Mn=Yn(32),Ml=At({header:Se,certificate:it,digest:mt,place:Mn,leaves:Mn,path:Zt(mt),record:Mn,begin:Mn,countSlice:it,endsSlice:it,recordSlice:it,skip:it,links:je,
headers:Jo,format:Mn},{path:[],skip:W,links:[],headers:[],format:0});function qc(e,t){let n=t.integer("block"),r=t.integer("index"),o=t.hex("id",he),s=t.base64(
"value"),i=t.string("key"),c=t.base64("index_proof"),a=Tt(Ml,t.base64("proof"),"encoding"),{header:f}=a;v(a.format===(a.headers.length>0?Qo:0),"encoding",a.format>
Qo?lo:"the wrong format");let l=t.base64("endorsement"),u=l.length>0?Tt(pc,l,"encoding"):null;v(f.height===BigInt(n),"block","the proof is of another block"),v(
a.place<a.leaves&&a.leaves<=Qn,"batch","no block has such a place");let d=Wn(tr(a),a.place,a.leaves,a.path);v(d&&G(d,f.root),"batch","the path does not lead to \
the block's root"),v(!ts(a.skip,a.record),"taken","the block has skipped this record");let h=dc(a);v(G(h.subarray(0,he),o)&&G(h.subarray(he),s),"value","the pro\
of is of another id or value");let p=c.length>0;v(r<f.values,"index","the block has fewer values"),v(!p||yc(a,c)===r,"index","the value has another index");let{
key:m,earlier:w,signed:b}=mc(e,i,f,a,u);return{proved:{block:n,index:r,indexProved:p,id:Z(o),value:s,time:new Date(Number(f.time)),hash:Z(z(f.encoded)),key:m.hex,
signed:b},keyOfEra:w.find(({era:g})=>g>=f.era)?.key??m}}var us=(e,t)=>qc(ot(e),new J(t)).proved;function ql(e,t){let n=ot(e),r=new J(t),o=r.hex("opening"),{proved:s,
keyOfEra:i}=qc(n,r);try{let c=Dn(s.value);return v(Z(c.id)===s.id,"opening","the value is sealed for another id"),G(c.keyID,Cr(i))?(v(i.signed(c.message,o),"ope\
ning","the opening is not the cluster's signature for this value"),{...s,text:c.open(o)}):{...s,text:null}}catch(c){throw c instanceof Dt?new rt("opening","the \
value does not open: "+c.message):c}}function Hl(e,t){let n=e.slice(0,t).split(/\r?\n/);return[n.length,n.pop().length+1]}function Pl(e,t,n){let r=e.split(/\r?\n/),o="",s=(Math.log10(t+1)|0)+1;for(let i=t-
1;i<=t+1;i++){let c=r[i-1];c&&(o+=i.toString().padEnd(s," "),o+=":  ",o+=c,o+=`
`,i===t&&(o+=" ".repeat(s+n+2),o+=`^
`))}return o}var H=class e extends Error{line;column;codeblock;constructor(t,n){let[r,o]=Hl(n.toml,n.ptr),s=Pl(n.toml,r,o);super(`Invalid TOML document: ${t}

${s}`,n),this.line=r,this.column=o,this.codeblock=s}static x(t,n,r){throw new e(t,{toml:n.s,ptr:r??n.p})}};function Dr(e){let t=e.p,n=e.s.charCodeAt(e.p++),r=n,o=n===39,s=n===e.s.charCodeAt(e.p)&&n===e.s.charCodeAt(e.p+1);s&&((n=e.s.charCodeAt(e.p+=2))===10?e.p++:n===
13&&e.s.charCodeAt(e.p+1)===10&&(e.p+=2));let i="",c=e.p,a=0;for(;e.p<e.s.length;e.p++)if(n=e.s.charCodeAt(e.p),s&&(n===10||n===13&&e.s.charCodeAt(e.p+1)===10))
a=a&&3;else if(n<32&&n!==9||n===127)H.x("control characters are not allowed in strings",e);else if((!a||a===3)&&n===r&&(!s||e.s.charCodeAt(e.p+1)===r&&e.s.charCodeAt(
e.p+2)===r)){if(s&&(e.s.charCodeAt(e.p+3)===r&&e.p++,e.s.charCodeAt(e.p+3)===r&&e.p++),!a){let f=e.s.slice(c,e.p);i=i?i+f:f}return e.p+=s?3:1,i}else if(!a)!o&&n===
92&&(i+=e.s.slice(c,c=e.p),a=1);else if(a===1)if(n===120||n===117||n===85){let f=e.p++-1,l=0,u=n===120?2:n===117?4:8;for(let d=0;d<u;d++,e.p++){let h=e.s.charCodeAt(
e.p),p=h>=48&&h<=57?h-48:h>=65&&h<=70?h-65+10:h>=97&&h<=102?h-97+10:-1;p<0&&H.x("invalid non-hex character in unicode escape",e),l=l<<4|p}(l<0||l>1114111||l>=55296&&
l<=57343)&&H.x("invalid unicode escape",e,f),i+=String.fromCodePoint(l),c=e.p--,a=0}else s&&(n===32||n===9)?a=2:(n===98?i+="\b":n===116?i+="	":n===110?i+=`
`:n===102?i+="\f":n===114?i+="\r":n===101?i+="\x1B":n===34?i+='"':n===92?i+="\\":H.x("unrecognised escape sequence",e),c=e.p+1,a=0);else n!==32&&n!==9&&(a===2&&
H.x("invalid escape: only line-ending whitespace may be escaped",e,c),a=!o&&n===92?1:0,c=e.p);H.x("unfinished string",e,t)}var $l=/^(\d{4}-\d{2}-\d{2})?[Tt ]?(?:(\d{2}):\d{2}(?::\d{2}(?:\.\d+)?)?)?(Z|z|[-+]\d{2}:\d{2})?$/i,qn=class e extends Date{#t=!1;#e=!1;#n=null;constructor(t,n,r){
let o=!0,s=!0,i="Z",c;if(typeof t=="string")if(n)t:{if(n<3){if(+t.slice(11,13)>23){t="";break t}n===2?(i=null,t+="Z"):(c=t.charCodeAt(t.length-1))!==90&&c!==122&&
(i=t.slice(t.length-6)),r&&(t=t.slice(0,10)+"T"+t.slice(11))}else n===4&&(t=+t.slice(0,2)>23?"":`0000-01-01T${t}Z`);o=n!==4,s=n!==3}else{let a=t.match($l);a?(a[1]||
(o=!1,t=`0000-01-01T${t}`),s=!!a[2],s&&t[10]===" "&&(t=t.replace(" ","T")),a[2]&&+a[2]>23?t="":(i=a[3]||null,!i&&s&&(t+="Z"))):t=""}super(t),isNaN(this.getTime())||
(this.#t=o,this.#e=s,this.#n=i)}isDateTime(){return this.#t&&this.#e}isLocal(){return!this.#t||!this.#e||!this.#n}isDate(){return this.#t&&!this.#e}isTime(){return this.#e&&
!this.#t}isValid(){return this.#t||this.#e}toISOString(){let t=super.toISOString();if(this.isDate())return t.slice(0,10);if(this.isTime())return t.slice(11,23);
if(this.#n===null)return t.slice(0,-1);if(this.#n==="Z"||this.#n==="z")return t;let n=+this.#n.slice(1,3)*60+ +this.#n.slice(4,6);return n=this.#n[0]==="-"?n:-n,
new Date(this.getTime()-n*6e4).toISOString().slice(0,-1)+this.#n}static wrapAsOffsetDateTime(t,n="Z"){let r=new e(t);return r.#n=n,r}static wrapAsLocalDateTime(t){
let n=new e(t);return n.#n=null,n}static wrapAsLocalDate(t){let n=new e(t);return n.#e=!1,n.#n=null,n}static wrapAsLocalTime(t){let n=new e(t);return n.#t=!1,n.#n=
null,n}};function Ot(e,t=10){return t===16?e>47&&e<58||e>64&&e<71||e>96&&e<103:e>47&&e<48+t}function hs(e,t){return e===32||e===9||e===10||e===13||t&&(e===t||e===44)||e===
35}function Pn(e,t){let n=e.p,r=e.s.charCodeAt(e.p);if(r===91||r===123){e.d--||H.x("document contains excessively nested structures. aborting.",e);let o=r===91?
$c(e):Pc(e);return e.d++,o}return r===34||r===39?Dr(e):r===116?((e.s.charCodeAt(++e.p)!==114||e.s.charCodeAt(++e.p)!==117||e.s.charCodeAt(++e.p)!==101)&&H.x("in\
valid value",e,n),e.p++,!0):r===102?((e.s.charCodeAt(++e.p)!==97||e.s.charCodeAt(++e.p)!==108||e.s.charCodeAt(++e.p)!==115||e.s.charCodeAt(++e.p)!==101)&&H.x("i\
nvalid value",e,n),e.p++,!1):r===43||r===45?Mr(e,e.p,e.s.charCodeAt(++e.p),44-r,t):e.s.charCodeAt(e.p+4)===45&&e.s.charCodeAt(e.p+7)===45?Zl(e,r,t):e.s.charCodeAt(
e.p+2)===58?Gl(e,r,t):Mr(e,e.p,r,0,t)}function Mr(e,t,n,r,o){let s=n,i=0,c=!1;if(s===105)return(e.s.charCodeAt(++e.p)!==110||e.s.charCodeAt(++e.p)!==102)&&H.x("\
invalid value",e,t),e.p++,(r||1)/0;if(s===110)return(e.s.charCodeAt(++e.p)!==97||e.s.charCodeAt(++e.p)!==110)&&H.x("invalid value",e,t),e.p++,NaN;if(s===48){if(++e.
p>=e.s.length||hs(s=e.s.charCodeAt(e.p),o))return e.bi===!0?0n:0;if(!r){if(s===120)return ds(e,t,16,o);if(s===98)return ds(e,t,2,o);if(s===111)return ds(e,t,8,o)}
s===46?i=2:s===101||s===69?i=4:H.x("illegal leading zero",e,t)}else Ot(s)||H.x("invalid value",e,t);for(;++e.p<e.s.length&&(s=e.s.charCodeAt(e.p),!hs(s,o));)i||
(i=1),s===95?(i&1||H.x("illegal underscore",e),i+=11,c=!0):i===1&&s===46?i=2:(i===1||i===3)&&(s===101||s===69)?i=4:i===4&&(s===43||s===45)?i=6:Ot(s)?i>9?i-=11:i&
1||i++:H.x("illegal character in numeric literal",e);if(!i){let f=(n-48)*(r||1);return e.bi===!0?BigInt(f):f}i&1||H.x("unfinished numeric value",e,t);let a=e.s.
slice(t,e.p);return c&&(a=a.replaceAll("_","")),i>1?parseFloat(a):Hc(e,a,10,t)}function ds(e,t,n,r){let o,s=1;for(;++e.p<e.s.length&&(o=e.s.charCodeAt(e.p),!hs(
o,r));)o===95?(s&1&&H.x("illegal underscore",e),s=3):Ot(o,n)?s&1&&s--:H.x("illegal character in numeric literal",e);s&1&&H.x("unfinished numeric value",e);let i=e.
s.slice(t+2,e.p);return s&&(i=i.replaceAll("_","")),Hc(e,i,n,t)}function Hc(e,t,n,r){if(e.bi!==!0)t:{let o=parseInt(t,n);if(!Number.isSafeInteger(o)){if(e.bi)break t;
H.x("integer value cannot be represented losslessly",e,r)}return o}return BigInt(n===10?t:(n===2?"0b":n===8?"0o":"0x")+t)}function Zl(e,t,n){let r=e.p++,o;if(!Ot(
t)||!Ot(e.s.charCodeAt(e.p++))||!Ot(e.s.charCodeAt(e.p++))||!Ot(e.s.charCodeAt(e.p++)))return Mr(e,e.p=r,t,0,n);if(e.p+=5,Ot(e.s.charCodeAt(e.p++))||H.x("invali\
d date-time: date part is malformed",e,r),e.p>=e.s.length||((t=e.s.charCodeAt(e.p))!==32||(o=!0,!Ot(e.s.charCodeAt(e.p+1))))&&t!==84&&t!==116){let i=e.s.slice(r,
e.p);return Hn(e,i,3,!1,r)}if(e.s.charCodeAt(e.p+=3)!==58&&H.x("invalid date-time: time part is malformed",e,r),e.s.charCodeAt(e.p+=3)===58&&(e.p+=3),e.s.charCodeAt(
e.p)===46)for(;Ot(e.s.charCodeAt(++e.p)););if(t=e.s.charCodeAt(e.p)){if(t===90||t===122){let i=e.s.slice(r,++e.p);return Hn(e,i,1,o,r,"[+00:00]")}if(t===43||t===
45){let i=e.s.slice(r,e.p+=6);return Hn(e,i,1,o,r,!e.ld&&"["+e.s.slice(e.p-6,e.p)+"]")}}let s=e.s.slice(r,e.p);return Hn(e,s,2,o,r)}function Gl(e,t,n){let r=e.p;
if(!Ot(t)||!Ot(e.s.charCodeAt(++e.p)))return Mr(e,--e.p,t,0,n);if(e.s.charCodeAt(e.p+=4)===58&&(e.p+=3),e.s.charCodeAt(e.p)===46)for(;Ot(e.s.charCodeAt(++e.p));)
;let o=e.s.slice(r,e.p);return Hn(e,o,4,!1,r)}function Hn(e,t,n,r,o,s){if(e.ld){let i=new qn(t,n,r);return i.isValid()||H.x("invalid date",e,o),i}try{switch(s&&
(t+=s),n){case 1:return Temporal.ZonedDateTime.from(t);case 2:return Temporal.PlainDateTime.from(t);case 3:return Temporal.PlainDate.from(t);case 4:return Temporal.
PlainTime.from(t)}}catch(i){H.x(i instanceof Error?i.message:""+i,e,o)}}function zl(e){for(;e.p<e.s.length;e.p++){let t=e.s.charCodeAt(e.p);if(t===10)break;if(t===13&&e.s.charCodeAt(e.p+1)===10){e.p++;break}(t<32&&t!==9||t===127)&&H.
x("control characters are not allowed in comments",e)}}function Kt(e,t,n){let r;for(;e.p<e.s.length;){for(;e.p<e.s.length&&((r=e.s.charCodeAt(e.p))===32||r===9||
!t&&(r===10||r===13&&e.s.charCodeAt(e.p+1)===10));)e.p++;if(n||r!==35)break;zl(e)}}function qr(e,t=61){let n,r=0,o=[],s,i=e.s.charCodeAt(n=e.p);do{if(i===t)return r||H.x("unexpected end of key",e),r===1&&o.push(e.s.slice(s,e.p)),e.p++,o;i===46?
(r||H.x("illegal empty bare key",e),r===1&&o.push(e.s.slice(s,e.p)),r=0):!r&&(i===34||i===39)?(i===e.s.charCodeAt(e.p+1)&&i===e.s.charCodeAt(e.p+2)&&H.x("illega\
l quoted key: multiline strings are not allowed",e),o.push(Dr(e)),r=2,e.p--):i===32||i===9?r===1&&(o.push(e.s.slice(s,e.p)),r=2):r===2||i<48&&i!==45||i>57&&i<65||
i>90&&i<97&&i!==95||i>122?H.x("illegal character in key",e):r||(r=1,s=e.p)}while(i=e.s.charCodeAt(++e.p));H.x("incomplete key-value: cannot find end of key",e,n)}
function Pc(e){let t=e.p++,n=Object.create(null),r=new Set,o;for(;e.p<e.s.length;){if(Kt(e),(o=e.s.charCodeAt(e.p))===125)return e.p++,n;let s,i=n,c=!1,a=e.p,f=qr(
e);for(let u=0;u<f.length;u++){u&&(i=c?i[s]:i[s]=Object.create(null)),s=f[u],(c=Object.hasOwn(i,s))&&(typeof i[s]!="object"||r.has(i[s]))&&H.x("trying to redefi\
ne an already defined value",e,a);let d=s==="__proto__";if(e.uk&&(d||s==="constructor")){i=e.uk!==1&&H.x("document contains an unsafe property",e,a);break}!c&&d&&
Object.defineProperty(i,s,{enumerable:!0,configurable:!0,writable:!0})}c&&H.x("trying to redefine an already defined value",e,a),Kt(e,!0,!0);let l=Pn(e,125);if(i&&
typeof(i[s]=l)=="object"&&r.add(l),Kt(e),(o=e.s.charCodeAt(e.p++))===125)return n;o!==44&&H.x("expected comma or end of structure",e,e.p-1)}H.x("unfinished tabl\
e",e,t)}function $c(e){let t=e.p++,n=[],r;for(;e.p<e.s.length;){if(Kt(e),(r=e.s.charCodeAt(e.p))===93)return e.p++,n;if(n.push(Pn(e,93)),Kt(e),(r=e.s.charCodeAt(
e.p++))===93)return n;r!==44&&H.x("expected comma or end of structure",e,e.p-1)}H.x("unfinished array",e,t)}function Zc(e,t,n,r,o){let s=n,i=r,c,a=!1,f;for(let l=0;l<t.length;l++){if(l){if(s=a?s[c]:s[c]=Object.create(null),i=(f=i[c]).c,o===0&&(f.t===1||f.t===2))return null;
if(f.t===2){let u=s.length-1;s=s[u],i=i[u].c}}if(c=t[l],(a=Object.hasOwn(s,c))&&i[c]?.t===0&&i[c]?.d)return null;if(!a){let u=c==="__proto__";if(e.uk&&(u||c==="\
constructor"))return!1;u&&(Object.defineProperty(s,c,{enumerable:!0,configurable:!0,writable:!0}),Object.defineProperty(i,c,{enumerable:!0,configurable:!0,writable:!0})),
i[c]={t:l<t.length-1&&o===2?3:o,d:!1,i:0,c:Object.create(null)}}}if(f=i[c],f.t!==o&&!(o===1&&f.t===3)||(o===2&&(f.d||(f.d=!0,s[c]=[]),s[c].push(s=Object.create(
null)),f.c[f.i++]=f={t:1,d:!1,i:0,c:Object.create(null)}),f.d))return null;if(f.d=!0,o===1)s=a?s[c]:s[c]=Object.create(null);else if(o===0&&a)return null;return[
c,s,f.c]}function Gc(e,t,n){(t===null||e.uk===2)&&H.x(t===null?"trying to redefine an already defined table or value":"document contains an unsafe property",e,n)}
function ps(e,t={}){let n={s:e,p:0,d:t.maxDepth??1e3,bi:t.integersAsBigInt??!1,ld:t.useLegacyDate??!0,uk:t.unsafeKeyBehaviour==="throw"?2:t.unsafeKeyBehaviour===
"drop"?1:0},r=Object.create(null),o=Object.create(null),s,i=!1,c=r,a=o;for(e.charCodeAt(0)===65279&&n.p++,Kt(n);n.p<e.length;){if(e.charCodeAt(n.p)===91){let f=e.
charCodeAt(++n.p)===91;s=n.p+=+f,i=!1;let l=qr(n,93);f&&(e.charCodeAt(n.p)!==93&&H.x("expected end of table array declaration",n),n.p++);let u=Zc(n,l,r,o,f?2:1);
u?(a=u[2],c=u[1]):(Gc(n,u,s),i=!0)}else{s=n.p;let f=qr(n),l=Zc(n,f,c,a,0);!l&&!i&&Gc(n,l,s),Kt(n,!0,!0);let u=Pn(n,void 0);l&&!i&&(l[1][l[0]]=u)}Kt(n,!0),n.p<e.
length&&(s=e.charCodeAt(n.p))!==10&&(s!==13||e.charCodeAt(n.p+1)!==10)&&H.x("each key-value declaration must be followed by an end-of-line",n),Kt(n)}return r}var dp=!!"".isWellFormed;var Fl=1<<20,zc=({hostname:e})=>/^(localhost|127(\.\d+){3}|\[::1\]|\[::ffff:7f..:\w+\])$/.test(e),Fc=e=>e.startsWith("http:")&&!zc(new URL(e));function bs(e){let t=String(
e).trim(),n=!t.includes("://"),r;try{r=new URL(n?"https://"+t:t),n&&zc(r)&&(r=new URL("http://"+t))}catch{r=null}if(!r||!/^https?:$/.test(r.protocol)||r.username||
r.password||r.search||r.hash)throw new TypeError("the address of a node is host:port, or an http or https URL without a user or a query");return r.origin+r.pathname.
replace(/\/+$/,"")}function ms(e,t,n){if(typeof e!="string"||e.length!==t||/[^0-9a-f]/i.test(e))throw new TypeError(`cluster.toml: ${n} does not have ${t} hexad\
ecimal digits`);return e.toLowerCase()}function gs(e){return typeof e=="string"?e.replace(/^\uFEFF/,""):new TextDecoder(e[0]===255?"utf-16le":e[0]===254?"utf-16\
be":"utf-8").decode(e)}function jc(e){if(e.length>Fl)throw new TypeError("cluster.toml is too large");let t;try{t=ps(gs(e))}catch(r){throw new TypeError(`cluste\
r is not the text of a cluster.toml: ${r.message.split(`
`)[0]}`)}let n=Array.isArray(t.node)?t.node:[];return{id:ms(t.cluster,64,"cluster"),key:ms(t.group?.commitments?.[0],192,"the first of group.commitments"),size:n.
length,addresses:n.filter(r=>r.api).map(r=>({url:bs(r.api),key:ms(r.new_key||r.key,64,"a node's key")}))}}var Mt=class extends Error{name="Refused";constructor(t,{status:n,code:r,first:o}){super(t),this.status=n,this.code=r,this.first=o}},me=class extends Error{name="\
Unknown";constructor(t,n,{status:r=0,code:o=""}={}){super(`${t} may or may not be in the log: ${n}`),this.id=t,this.status=r,this.code=o}},We=class extends Error{name="\
Unavailable"},jl=[408,425,429,502,503,504,507],V=class extends Error{constructor(t,{status:n=0,code:r="",first:o,retryAt:s=0,passing:i,unsent:c=!1}={}){super(t),
this.status=n,this.code=r,this.first=o,this.retryAt=s,this.passing=i??(n===0||jl.includes(n)||r==="uncertified"),this.unsent=c}get refusal(){return this.status>=
300&&this.status<500&&(!this.passing||this.status===429)||this.status===501}},_t=e=>new V(`its answer is not valid: ${e}`,{passing:!1}),Ne=(e,t)=>e instanceof V&&
e.status===t,$n=e=>Ne(e,404)&&e.code==="not_found";var Vl=64,Kl=4,Yl=1<<18,Xl=65536,Wl=500,dt=()=>performance.now(),Kc=({url:e})=>({async send(t,{headers:n,body:r,signal:o}){let s=await fetch(e+t,{method:r?"POST":
"GET",headers:n,body:r,signal:o,redirect:"error",cache:"no-store"}),i=s.body?.getReader();return{status:s.status,header:c=>s.headers.get(c)??"",read:async()=>(await i?.
read())?.value}}}),Zn=class e{#t=new Set;#e=!1;constructor(t,n){this.deadline=dt()+t,this.signal=n}get left(){return this.#e||this.signal?.aborted?0:Math.max(0,
this.deadline-dt())}within(t){return new e(Math.min(t,this.left),this.signal)}stop=()=>{this.#e=!0;for(let t of this.#t)t()};wait(t,n){let r,o;return new Promise(
(s,i)=>{this.#t.add(r=()=>s(void 0)),this.signal?.addEventListener("abort",this.stop),o=setTimeout(r,Math.max(0,Math.min(t,this.left,2**31-1))),n?.then(c=>s({value:c}),
i)}).finally(()=>{clearTimeout(o),this.#t.delete(r),this.#t.size===0&&this.signal?.removeEventListener("abort",this.stop)})}},pn=class{#t=new AbortController;#e;#n;#r=!1;#s="";#o;#c;constructor(t,n){
this.#e=t,this.#o=this.#c=n}renew(){this.#o=this.#c}async#a(t){let n=dt(),r;try{r=await this.#e.wait(this.#o,t)}catch(o){let{message:s,unsent:i,untrusted:c}=o;throw new V(
this.#i(c?`its certificate is not trusted: ${s}`:s),{unsent:i,passing:!c})}if(!r)throw new V("it does not answer in time",{code:"silent"});return this.#o-=dt()-
n,r.value}#i(t){return typeof t!="string"?"":(this.#s?t.replaceAll(this.#s,"[token]"):t).slice(0,Wl).replace(/[\p{Cc}\p{Cf}]/gu," ")}async open(t,n,r){this.#s=r.
headers.Authorization?.slice(7)??"",this.#o+=(r.body?.length??0)/Vl;let o=this.#n=await this.#a(t.send(n,{...r,signal:this.#t.signal}));if(o.status===200||o.status===
202)return o;let s=o.header("retry-after"),i=/^\d+$/.test(s)?1e3*Number(s):Date.parse(s)-Date.now();throw this.failure(o.status,await this.json(Xl).catch(()=>null),
dt()+(i||0))}failure(t,n,r){let o=this.#i(n?.error),s=this.#i(n?.hint),i=this.#i(n?.code)||(o&&t===404?"not_found":""),c=Number.isSafeInteger(n?.first)?n.first:
void 0;return new V((o||`HTTP status ${t}`)+(s&&` (${s})`),{status:t,code:i,first:c,retryAt:r})}async read(){let t=await this.#a(this.#n.read());return t?this.#o=
Math.min(this.#c,this.#o+t.length/Kl):this.#r=!0,t}async json(t){let n=new TextDecoder,r="",o=0;for(let s;s=await this.read();r+=n.decode(s,{stream:!0}))if((o+=
s.length)>t)throw _t(`it has more than ${t} bytes`);return Vc(r)}async*events(t){let n=new TextDecoder,r="",o="",s="",i=0;for(let c;c=await this.read();)for(let[
a,f]of n.decode(c,{stream:!0}).split(`
`).entries()){if(a>0&&(r.startsWith("event:")?o=r.slice(6).trim():r.startsWith("data:")?s+=r.slice(5):(r===""||r==="\r")&&((o==="value"||o==="gap")&&(yield{name:o,
data:Vc(s)}),[o,s,i]=["","",0]),r=""),(i+=f.length+1)>t)throw _t(`an event has more than ${t} bytes`);r+=f}}close(){this.#r||this.#t.abort()}};function Vc(e){for(let t=0,
n=/[,[{]/g;n.test(e);)if(++t>Yl)throw _t("it has too many elements");try{return JSON.parse(e)}catch{throw _t("it is not JSON")}}function kt(e,t){try{return t(new J(
e))}catch(n){throw n instanceof rt?_t(n.reason):n}}function Hr(e){if(typeof e!="string"&&!(e instanceof Uint8Array))throw new TypeError("a value is a string or \
a Uint8Array");if(e.length===0)throw new TypeError("a value has at least one byte");return q(e)}var Ue=5e3,ys=1e3,Ql=1e3,Es=32,Jl=1e3,Yc=1<<20,Xc=8<<20,Wc=3,tu=50,eu=2e3,nu=e=>({cluster:Z(e.hex("cluster",32)),size:e.integer("nodes"),ready:e.flag("ready"),height:e.
integer("height"),behind:e.integer("behind"),rules:e.integer("rules"),idTime:e.integer("id_time"),maxValue:e.integer("max_value")}),Pr=e=>Math.max(0,Math.floor(
(e-1)/3)),Qc=e=>Math.min(eu,tu*2**e)*(.5+Math.random()/2),xs=e=>e!==void 0&&!(e instanceof V&&e.passing),$r=e=>xs(e)?1/0:e instanceof V?e.retryAt:0;function Re(e,t){
let n=new Map;for(let r of e){let o=t(r);n.set(o,[...n.get(o)??[],r])}return[...n.values()].sort((r,o)=>o.length-r.length)}var Gn=e=>Re([...e],([,{message:t}])=>t).
map(t=>`${t.map(([{url:n}])=>n).join(", ")}: ${t[0][1].message}`).join("; ")||"no node was asked in time",ws=e=>Re([...e].filter(t=>t instanceof V).filter(t=>t.
refusal),t=>t.status)[0]??[],Zr=class{all;#t=0;#e;#n;#r;#s=!1;constructor(t,n,{id:r,key:o,size:s=0,token:i,timeout:c}){this.all=Re(t,({url:a})=>a).map(([a])=>({
url:a.url,link:n(a),came:-1/0})),this.#e=i?{Authorization:"Bearer "+i}:{},this.#n=s,this.id=r,this.key=o,this.timeout=c,this.several=this.all.length>1,this.liars=
Math.min(this.all.length-1,Math.max(1,Pr(this.all.length))),this.most=Math.max(this.all.length-this.liars,this.liars+1)}get needed(){let t=this.all.map(n=>n.status?.
size??0).sort((n,r)=>r-n);return this.several?1+Math.max(this.liars,Pr(this.#n),Pr(t[Pr(t.length)])):1}call({signal:t,follow:n}){return new Zn(n?1/0:this.timeout,
t)}patience(t){return Math.ceil(this.several?Math.min(Ue,Math.max(t.left/4,400)):Math.min(2*Ue,t.left))}headers(t){return{...this.#e,...this.id&&{"Abad-Cluster":this.
id},...t}}async request(t,n,r,o,{body:s,headers:i,wait:c=0}={}){let a=new pn(n,c+this.patience(n)+(r.includes("fresh=true")?Ql:0));try{let{status:f}=await a.open(
t.link,r,{body:s,headers:this.headers(i)}),l=await a.json(o);if(f===202)throw new V("it is not in a block yet");return l}finally{a.close()}}status=async(t,n,r)=>{
let o=await this.request(t,n,"/v1/status"+(r?"?fresh=true":""),Yc),s=kt(o,nu);if(s.size===0)throw new V("it is not a node of abad",{passing:!1});return{document:o,
status:s}};async#o(t){try{let{document:n,status:r}=await this.status(t,new Zn(4*Ue));[t.status,t.follower,t.failure]=[r,n.node===-1,void 0]}catch(n){t.failure=n,
t.link.leave?.()}t.status?.ready===!1&&t.link.leave?.(),[t.came,t.asking]=[dt(),void 0]}async survey(t){let n=dt(),r=n+this.patience(t),o=s=>s.came>n-ys;for(let s of this.
all.filter(i=>i.came<n-ys/2))s.asking??=o(s)?new Promise(i=>setTimeout(i)).then(()=>this.#o(s)):this.#o(s);for(;;){let s=this.all.filter(l=>o(l)&&!l.failure),i=Re(
s,l=>l.status?.cluster),c=this.all.filter(l=>l.asking&&!o(l)&&(s.length===0||l.failure?.code!=="silent")),f=(s.length>=this.most&&(this.id||i.length===1)?c.some(
l=>l.came<0)?Math.min(r,n+ys):0:r)-dt();if(c.length===0||f<=0||t.left===0)return this.id||await this.#c(i,t),s;await t.wait(f,Promise.race(c.map(l=>l.asking)))}}async#c(t,n){
let{key:r}=this,o=t.flat();if(r&&t.length>1){let i=await Promise.all(o.map(c=>this.request(c,n,"/v1/eras",Xc).then(a=>Mo(r,a)).catch(()=>null)));t=Re(o.filter((c,a)=>i[a]),
c=>c.status?.cluster)}let s=t[0]?.length>(t[1]?.length??0)?t[0]:[];for(let i of o)s.includes(i)||(i.failure=new V("the addresses belong to different clusters",{
status:412,code:"other_cluster"}));s.length>=this.needed&&(this.id??=s[0].status?.cluster)}async#a(t,n,r,o){try{if(t.failure||!t.status)throw new V(t.failure?.message??
"it does not answer in time",{...t.failure,unsent:!0});let s=await r(t);return n.delete(t),{value:s}}catch(s){if(!(s instanceof V||s instanceof rt))throw s;return(o.
left>0||!n.has(t))&&n.set(t,s),o.left>0&&s instanceof V&&!s.unsent&&(s.status===0||s.status>=500)&&t.link.leave?.(),null}}leave(t){this.all[this.#t]===t&&(this.#t=
(this.#t+1)%this.all.length)}#i(t){let n=t.map(o=>o.status?.height??0).sort((o,s)=>s-o)[this.liars]??0,r=({status:o})=>+(!o?.ready||o.height+Es<n);return[...this.
all.slice(this.#t),...this.all.slice(0,this.#t)].sort((o,s)=>r(o)-r(s))}get#f(){let[{link:t,status:n,failure:r}]=this.all;return!this.several&&!t.hasChoice?.()&&
!r&&n!==void 0&&n.cluster===this.id}async tour(t,n,{verdict:r=s=>this.#l(t,s),surveyed:o=!1}={}){let s=new Map;for(let i=0;t.left>0;i++){let c=o||i>0||!this.#f?
await this.survey(t):this.all,a=dt();for(let l of this.#i(c)){if($r(s.get(l))>dt()||t.left===0&&!l.failure)continue;let u=await this.#a(l,s,()=>n(l,c),t);if(u)return this.#t=
this.all.indexOf(l),u.value;this.leave(l)}let f=Math.min(...this.all.map(l=>$r(s.get(l))));if(f>=t.deadline||[...s.values()].filter(xs).length>=this.most)break;
await t.wait(Math.max(f,a+Qc(i))-dt())}throw r(s)}#l(t,n,r=""){if(t.signal?.aborted)return t.signal.reason;let o=ws(n.values());return o.length>=Math.min(this.needed,
this.all.length)?new Mt(Gn(n),o[0]):[...n.values()].find(s=>s instanceof rt)??new We(n.size>0||!r?(r&&r+": ")+Gn(n):r)}async#u(t,n,{size:r,entry:o}){let{rules:s=0,
maxValue:i=0}=t.status??{};if(t.follower)throw new V("it is a read-only follower",{status:403,code:"read_only"});if(o&&s<Wc)throw new V(`this cluster has no top\
ics, which need protocol version ${Wc}`,{status:501,code:"no_topics"});if(i>0&&r>i)throw new V(`the write is too large: ${r} bytes, and the limit is ${i}`,{status:413,
code:"too_large"});!this.#e.Authorization||this.#s||await this.request(t,n,"/v1/values",Yc,{body:new Uint8Array,headers:{"Content-Type":"application/octet-strea\
m"}}).catch(c=>{if(!c.status||c.status===401||c.status===403)throw c;this.#s||=c.status===422})}write(t,n,r,o){let s=!1,i=!1;return this.tour(t,async(c,a)=>(this.
several&&await this.#u(c,t,r),o(c,a).catch(f=>{throw f.unsent||([s,i]=[!0,i||!f.refusal]),f.status===403&&(this.#s=!1),f})),{surveyed:!0,verdict:c=>{let a=[...c.
values()].filter(h=>h instanceof V).filter(h=>h.status>0),f=a.filter(h=>!["read_only","other_cluster"].includes(h.code)),l=ws(f)[0]??ws(a)[0];if(!s)return t.signal?.
aborted?t.signal.reason:new Mt(Gn(c),l??{status:0,code:"unreachable"});let u=r.entry&&a.filter(h=>h.code==="bad_entry").length>=this.needed;return l&&(this.several?
u:!i&&l.status!==410)?new Mt(Gn(c),l):new me(n(),Gn(c),l??a[0])}})}async canvass(t,n,r){this.#f||await this.survey(t);let o=new Map,s=new Map,i=t.within(1/0),c=()=>this.
all.filter(l=>s.has(l)||!xs(o.get(l))).length>=this.needed,a;if(await Promise.all(this.all.map(async l=>{for(let u=0;i.left>0&&c()&&$r(o.get(l))<i.deadline;u++){
if(u>0&&await i.wait(Math.max($r(o.get(l))-dt(),Qc(u))),u>0&&await this.survey(i),i.left===0||s.has(l)&&s.size<this.needed)continue;let d=t.within(1/0),h=this.#a(
l,o,()=>n(l,d),d);if(!await i.wait(1/0,h)&&a!==void 0&&!l.straggling)return this.#d(l,d,h);d.stop();let p=await h;p&&s.set(l,p.value),p&&s.size>=this.needed&&(a??=
r([...s.values()],this.needed)),(a!==void 0||!c())&&i.stop()}})).finally(i.stop),a!==void 0)return a;let f=this.needed>this.all.length?`the client knows only ${this.
all.length}`:`${s.size} have answered`;throw this.#l(t,o,`${this.needed} nodes must agree, and ${f}`)}#d(t,n,r){t.straggling=!0,n.wait(Jl,r).catch(()=>{}).then(
()=>{n.stop(),t.straggling=!1})}confirm(t,n,r=JSON.stringify){return this.canvass(t,n,(o,s)=>Re(o,r).find(i=>i.length>=s)).then(o=>o[0])}freshHeight(t){let n=new Map;
return this.canvass(t,async(r,o)=>{let{height:s}=(await this.status(r,o,!0)).status;return n.has(r)||n.set(r,s),s},(r,o)=>{let s=[...n.values()].sort((i,c)=>i-c)[o-
1];return r.filter(i=>i>=s).length>=o?s:void 0})}async confirmedID(t){return await this.survey(t),this.id??=await this.confirm(t,async(n,r)=>(await this.status(
n,r)).status.cluster)}async confirmedKey(t){let n=this.#r;if(this.key||n&&dt()-n.came<2*Ue)return this.key??n?.key;let r=async(s,i)=>kt(await this.request(s,i,"\
/v1/eras",Xc),c=>Z(c.hex("key",96))),o=await(n?this.confirm(t.within(this.patience(t)),r).catch(()=>n.key):this.confirm(t,r));return this.#r={key:o,came:dt()},o}};var Jc=0xfff000000000,ru=2**36-1,mn=e=>crypto.getRandomValues(new Uint8Array(e));function ta(e,t){return e[6]=t<<4|e[6]&15,e[8]=128|e[8]&63,Z(e.subarray(0,16))}
function Bs(e){let t=typeof e=="string"?e.replace(/^"(.*)"$/,"$1"):"";if(!/^[ -~]{1,128}$/.test(t))throw new TypeError("an id has 1 to 128 printable ASCII chara\
cters");return/^([0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$/i.test(t)?t.replaceAll("-","").toLowerCase():ta(z("abad/key/v1",t),8)}function vs(e,t){
let n=f=>f.sort((l,u)=>u-l),r=e.length>2*t,o=n(e.flatMap(({status:f})=>f&&f.rules>=2&&!f.idTime?[f.height+f.behind]:[])),s=n(e.map(({status:f,came:l})=>f?.idTime?
f.idTime+dt()-l:Date.now())),c=o.length>t&&(r||o[0]<=o[t]+Es)?Jc+Math.min(o[t],ru):Math.min(r?s[s.length>>1]:Date.now(),Jc-1),a=mn(16);return a.set(Jt(Math.floor(
c)).subarray(2)),ta(a,7)}var Ss=16<<20,ou=12<<20,su=45e3,iu=16384,It=({block:e,index:t})=>`${e}.${t}`;function zr(e){let[,t,n=0]=/^(\d{1,15})(?:\.(\d{1,15}))?$/.exec(typeof e=="object"?
It(e):String(e))??[];if(!t)throw new TypeError('a position is like "12.3", 12 or {block: 12, index: 3}');return{block:Number(t),index:Number(n)}}var Gr=(e,t)=>e.
block-t.block||e.index-t.index,ea=({block:e,index:t})=>({block:e,index:t+1}),Fr=e=>({block:e.integer("block"),index:e.integer("index"),id:Z(e.hex("id",16)),value:e.
base64("value"),type:e.string("type"),sealed:e.string("sealed"),text:e.any("text")===null?W:e.base64("text")});function na(e,t){if(Gr(t,e)!==0&&(t.block<=e.block||
t.index!==0))throw _t(`it has ${It(t)} in place of ${It(e)}`);return ea(t)}async function ra(e,t,n,r,o){return kt(await e.request(t,n,`/v1/log?from=${It(r)}&rec\
ords=true${o?"&fresh=true":""}`,Ss),s=>{if(!/^\d{1,15}\.\d{1,15}$/.test(s.string("next")))throw _t("next is no position");let i=s.array("values").map(f=>Fr(new J(
f))),c=zr(s.string("next")),a=c.block>s.integer("height");if(Gr(c,i.reduce(na,r))<0||Gr(c,r)===0&&!a)throw _t(`the page continues at ${It(c)}`);return{entries:i,
next:c,end:a}})}function cu(e,t,n,r){let o=n.block>r?n:{block:r+1,index:0};return e.canvass(t,async(s,i)=>{let c=await ra(e,s,i,n,!0),a=c.entries.filter(u=>u.block<=
r),f=c.next.block>r?o:c.next,l=a.map(u=>JSON.stringify([u.block,u.index,u.id,u.type,u.sealed,Z(z(u.value)),u.text.length>0&&Z(z(u.text))]));return{entries:a,next:f,
names:[...l,It(f)]}},(s,i)=>{for(let c=0,a=s;;c++){let f=Re(a,d=>d.names[c])[0],{entries:l,next:u}=f[0];if(f.length<i)return c===0?void 0:{entries:l.slice(0,c),
next:ea(l[c-1]),end:!1};if(c===l.length)return{entries:l,next:u,end:u.block>r};a=f}})}async function*oa(e,{from:t=1,follow:n=!1,fresh:r=!1,signal:o}){let s=zr(t),
i;s.block===0&&(s={block:1,index:0});let c=r&&e.several?await e.freshHeight(e.call({signal:o})):null;for(let a=n&&!r;!a;){let f=e.call({signal:o}),l=await(c===null?
e.tour(f,u=>ra(e,u,f,s,r)):cu(e,f,s,c));yield*l.entries.filter(u=>!u.type),[s,a,i]=[l.next,l.end,l.entries.at(-1)??i]}n&&(yield*au(e,e.call({signal:o,follow:n}),
s,i))}async function*au(e,t,n,r){let o=e.several?Ue:su,s=!1;async function*i(c,a){let f=new pn(t,o);try{await f.open(c.link,`/v1/log/stream?from=${It(a??n)}&rec\
ords=true`,{headers:e.headers()});for await(let{name:l,data:u}of f.events(ou)){if(l==="gap")throw f.failure(410,u);let d=kt(u,Fr);if(a){if(Gr(d,a)!==0||d.id!==a.
id)throw new V(`its log is not the one that was read up to ${It(a)}`,{status:412,code:"other_log"});a=void 0;continue}[n,r]=[na(n,d),{...d}],f.renew(),yield d}throw new V(
"the stream has ended")}catch(l){if(s=!a&&l instanceof V&&l.code==="silent",a&&Ne(l,410))return yield*i(c);throw $n(l)&&r?new V("it is behind"):l}finally{f.close()}}
for(;;){let{node:c,entries:a,first:f}=await e.tour(t,async l=>{let u=i(l,s&&r&&r.value.length>iu?void 0:r);return{node:l,entries:u,first:(await u.next()).value}});
try{for(let l=f;;l=(await a.next()).value)l.type||(yield l)}catch(l){if(!(l instanceof V))throw l;e.leave(c)}finally{await a.return(void 0)}}}var fu=24<<20,lu=4096;function As(e,t){if(t!==void 0&&!(Number.isSafeInteger(t)&&Number(t)>=0))throw new TypeError(`${e} is not an integer from 0 on`)}var uu=e=>({
topic:e.string("topic"),digest:Z(e.hex("digest",32)),outcome:e.string("outcome"),number:e.integer("number"),count:e.integer("count"),block:e.integer("block"),index:e.
integer("index"),time:new Date(e.integer("time"))});function sa(e){throw e instanceof We?new Mt(e.message,{status:0,code:"unreachable"}):e}var jr=class{#t;constructor(t,n){
if(typeof n!="string"||!mr(n))throw new TypeError('the name of a topic has up to 255 of a-z 0-9 / . - _ @ : +, and no part is empty, "." or ".."');this.#t=t,this.
name=n}async append(t,n,{ifCount:r,...o}={}){return As("ifCount",r),this.#e(Hr(t),n,r===void 0?"":`if-count ${r}
`,"appended",o)}async setWriters(t,n,{owner:r=n.publicKey,ifVersion:o,...s}={}){As("ifVersion",o);let i=t==="anybody",c={owner:Ft(r).text,anybody:i,writers:i?[]:
[...new Set(t.map(a=>Ft(a).text))]};if(!br(c))throw new TypeError("a policy has an owner and up to 100 writers");return o??=(await this.policy({fresh:!0,signal:s.
signal}).catch(sa))?.version??0,this.#e(q(Ve(c)),n,`if-version ${o}
`,"changed",s)}async#e(t,n,r,o,{id:s=Z(mn(16)),signal:i}){if(!/^[\w-]{1,64}$/.test(s))throw new TypeError("the id of an entry has 1 to 64 of a-z A-Z 0-9 - _");let c=this.#t,
a=c.call({signal:i}),f=Ft(n?.publicKey).bytes,l=q(`abad-entry/v1
cluster ${await c.confirmedID(a).catch(sa)}
topic ${this.name}
nonce ${s}
${r}
`,t),u=q(Uint8Array.of(255),"abad-entry",f,await n.sign(Fo(l)),l),d=te(u),h=Z(z(f,l)),p=async(b,y,g)=>{let x=c.patience(y),A=q(JSON.stringify({entries:[d],after:g})),
T=await c.request(b,y,`/v1/topics?timeout=${x}ms`,lu,{body:A,wait:x,headers:{"Content-Type":"application/json"}}),_=kt(T,U=>uu(new J(U.array("receipts")[0])));if(_.
outcome==="pending")throw new V("it is not in a block yet");if(_.topic!==this.name||_.digest!==h||![o,"not_allowed","condition_failed"].includes(_.outcome))throw _t(
"the receipt is not one for this entry");return _},m=await c.write(a,()=>s,{size:u.length,entry:!0},async b=>{let y=await p(b,a);return!c.several||!r&&y.outcome===
o?y:c.confirm(a.within(2*c.patience(a)),(g,x)=>p(g,x,y.block)).catch(g=>{throw c.needed>c.all.length?new me(s,g.message):new V(`its receipt is not confirmed: ${g.
message}`)})});if(m.outcome===o)return m;let w=m.outcome==="not_allowed"?"this key is not allowed to write":"the condition failed";throw new Mt(`${w}: the count\
 of the topic "${this.name}" is ${m.count}`,{status:409,code:m.outcome})}async*entries({follow:t,fresh:n,signal:r,from:o,since:s,last:i,offset:c,writer:a,changes:f}={}){
for await(let{page:l}of this.#n({from:o,since:s,last:i,offset:c,writer:a,changes:f},{follow:t,fresh:n,signal:r}))yield*l.entries}async last(t={}){for await(let{
page:n}of this.#n({last:1},t))return n.entries[0]??null;return null}async policy(t={}){for await(let{page:n}of this.#n({changes:!0,last:1},t)){let{policy:r}=n.entries[0]??
{};if(r)return{...r,version:n.count}}return null}async prove({fresh:t,signal:n}={}){let r=await this.#t.confirmedKey(this.#t.call({signal:n})),o=[],s=0;for(let i of[
!1,!0])for await(let{page:c,document:a}of this.#n({changes:i},{fresh:t&&!i,signal:n,key:r,least:s}))o.push(a),s=c.height;return Ko(r,o),o}async*#n(t,{follow:n,fresh:r,
signal:o,key:s,least:i=0}){for(let l of["from","last","offset"])As(l,t[l]);let c=this.#t,a=c.call({signal:o});s??=c.key||c.several?await c.confirmedKey(a):void 0;
let f=new Ke(s??null,{...t,topic:this.name});r&&c.several&&(i=await c.freshHeight(a)),r&&=!c.several;for(let l=!1;n||!l;){let u=c.call({signal:o,follow:n}),d=await this.#r(
u,f,{proof:!!s,height:i,fresh:r,wait:l?Ue:0});r&&([r,i]=[!1,d.page.height]),yield d,l&&d.page.entries.length===0&&(c.leave(d.node),await u.wait(50)),l=d.page.end}}#r(t,n,{
proof:r,height:o,fresh:s,wait:i}){let c=this.#t,{topic:a,since:f,...l}=n.query,u=Object.entries({...l,since:f&&new Date(f).toISOString(),proof:r,height:o,fresh:s,
wait:i&&i+"ms"}).filter(([,m])=>m),d=`/v1/topics/${a}?${new URLSearchParams(u.map(([m,w])=>[m,String(w)]))}`,h=new Map,p=0;return c.tour(t,async m=>{let w=await c.
request(m,t,d,fu,{wait:i}),b=Ie(w);if(v(!c.id||b.cluster===c.id,"block","the page is of another cluster"),b.height<o||b.count<n.count)throw new V("it is behind");
let y=b.entries.findIndex(x=>x.pruned),g=h.get(m)??0;if(y>=0&&c.several&&!b.changes&&(g===0||g===1&&y<p))throw h.set(m,g+1),p=Math.max(p,y),new V("it has pruned\
 the values of some entries");return{node:m,document:w,page:n.check(w)}})}};var ia=40<<20,ca=4096,_s=e=>({block:e.integer("block"),index:e.integer("index"),id:Z(e.hex("id",16))});function du(e){try{return Z(Dn(e).id)}catch(t){if(!(t instanceof
Dt))throw t;return}}var Ts=class{#t;constructor({cluster:t,urls:n,key:r,token:o,timeout:s=6e4},i=Kc){let c=t===void 0?void 0:jc(t),a=n?.map(bs).map(f=>c?.addresses.
find(l=>l.url===f)??{url:f})??c?.addresses;if(!a?.length)throw new TypeError("a client needs urls, or a cluster.toml whose nodes have an api");if(!/^[!-~]*$/.test(
o=o?.trim()??""))throw new TypeError("the token has spaces, or characters that are not printable ASCII");if(o&&a.some(({url:f})=>Fc(f)))throw new TypeError("a t\
oken requires https: over http, anyone on the network path could read it");if(!(s>0))throw new TypeError("timeout is a positive number of milliseconds");r??=c?.
key,this.key=r===void 0?void 0:ot(r).hex,this.#t=new Zr(a,i,{...c,key:this.key,token:o,timeout:s})}status(t={}){let n=this.#t,r=n.call(t);return n.tour(r,async o=>(await n.
status(o,r)).document)}newId(t={}){return this.#t.tour(this.#t.call(t),async(n,r)=>vs(r,this.#t.liars),{surveyed:!0})}async submit(t,{id:n,signal:r}={}){let o=this.#t,
s=o.call({signal:r}),i=Hr(t),c=new Set,a=n===void 0?du(i)??"":Bs(n),f=async(l,u)=>{let d=o.patience(s),h={"Content-Type":"application/octet-stream","Idempotency\
-Key":a,...u},p=kt(await o.request(l,s,`/v1/values?timeout=${d}ms`,ca,{body:i,headers:h,wait:d}),_s);if(p.id!==a||p.block===0)throw _t("the receipt is not one f\
or this value");return p};return o.write(s,()=>a,{size:i.length},async(l,u)=>{a||=vs(u,o.liars);try{return await f(l)}catch(d){if(Ne(d,409)&&n===void 0)return f(
l,{"Abad-Own-Id":"true"}).catch(h=>{throw h.unsent&&o.several&&(h.unsent=!1),h});if(Ne(d,409)&&o.several&&(await Promise.all(o.all.map(p=>p===l?"other":this.#e(
p,s,a,i)))).filter(p=>p==="other").length>o.liars)throw new me(a,d.message,d);if(Ne(d,410)){let h=await this.#e(l,s,a,i);if(typeof h=="object")return h;if(h==="\
absent"&&c.add(l).size>=o.needed)throw new Mt("the id has expired, and the log does not have the value: use a new id",d)}throw d}})}async#e(t,n,r,o){let s;try{s=
kt(await this.#n(t,n,`/v1/values/${r}`,ca),_s);let i=kt(await this.#t.request(t,n,`/v1/log/${It(s)}`,Ss),Fr);return i.id!==r?"unsure":G(i.value,o)?{...s,id:r}:"\
other"}catch(i){return!s&&$n(i)?"absent":"unsure"}}#n(t,n,r,o){return this.#t.request(t,n,r+"?fresh=true",o).catch(s=>{if(!Ne(s,400))throw s;return this.#t.request(
t,n,r,o)})}async get(t,n={}){return(await this.#r(t,this.key,this.#t.call(n),n.fresh))?.entry??null}async prove(t,n={}){let r=this.#t.call(n);return(await this.#r(
t,await this.#t.confirmedKey(r),r,n.fresh))?.document??null}#r(t,n,r,o){let s=this.#t,i=typeof t=="object"&&t!==null&&It(zr(t)),c=i?"":Bs(t),a=i?`/v1/log/${i}/p\
roof`:`/v1/values/${c}/proof`,f=d=>d.then(h=>{let p=n?us(n,h):kt(h,m=>({..._s(m),value:m.base64("value")}));return v(i?It(p)===i:p.id===c,"value","the proof is \
of another value"),v(!i||!("indexProved"in p)||p.indexProved,"index","only the block is proved, and not the index"),{document:h,entry:p}},h=>$n(h)?null:Promise.
reject(h)),l=(d,h)=>f(s.request(d,h,a+(o?"?fresh=true":""),ia));if(o&&!n)return s.confirm(r,l,d=>d?It(d.entry)+Z(z(d.entry.id,d.entry.value)):"");let u=new Set;
return s.tour(r,async d=>{let h=await l(d,r)??(o||!s.several?null:await f(this.#n(d,r,a,ia)));if(h||u.add(d).size>=s.needed)return h;throw new V(`it does not ha\
ve the value, which ${s.needed} nodes must confirm`,{passing:!1})})}log(t={}){return oa(this.#t,t)}topic(t){return new jr(this.#t,t)}};var Vr="ssh-ed25519",ks="openssh-key-v1\0",Os=32,aa="-----BEGIN OPENSSH PRIVATE KEY-----",fa="-----END OPENSSH PRIVATE KEY-----",hu=65536,Kr=q(ks,Lt("none","non\
e",W),Uint8Array.of(0,0,0,1)),Is=class e{#t;#e;constructor(t){this.#t=Uint8Array.from(t),this.#e=ut.getPublicKey(this.#t),this.publicKey=Go(this.#e)}static generate(){
return new e(mn(Os))}static parse(t){let n=t.length<=hu?gs(t):"",r=$e(n.split(aa)[1]?.split(fa)[0].replace(/\s/g,"")??"")??W;if(!G(r.subarray(0,ks.length),q(ks)))
throw new TypeError("this is not the text of an OpenSSH private key");if(!G(r.subarray(0,Kr.length),Kr))throw new TypeError("this key has a passphrase: ssh-keyg\
en -p removes it from a copy");let o=Kr.length,s=()=>{let l=o+4<=r.length?St(r).getUint32(o):0;return r.subarray(o+=4,o+=l)},i=s();o+=12;let[c,,a]=[s(),s(),s()],
f=G(c,q(Vr))&&a.length===2*Os&&new e(a.subarray(0,Os));if(!f||!G(i,Lt(Vr,f.#e)))throw new TypeError("this key is damaged, or is not of the type ssh-ed25519");return f}export(){
let t=mn(4),n=q(t,t,Lt(Vr,this.#e,q(this.#t,this.#e),W)),r=Uint8Array.from({length:-n.length&7},(o,s)=>s+1);return`${aa}
${te(q(Kr,Lt(Lt(Vr,this.#e),q(n,r)))).replace(/.{1,70}/g,`$&
`)}${fa}
`}sign(t){return ut.sign(t,this.#t)}};export{Ts as Client,rt as ProofError,Mt as Refused,Dt as Shut,Is as Signer,Ke as TopicChecker,We as Unavailable,me as Unknown,Qf as assembleTopic,zt as bls12_381,
Cl as certifies,Co as encodePairing,Hf as fingerprint,Dl as lockOf,Ll as openEnvelope,Ul as openValue,ur as randomScalar,Lf as ristretto255,Rl as sealTo,Nl as sealValue,
hf as verifyAttestation,pf as verifyBeacon,df as verifyDecision,Mo as verifyEras,ql as verifyText,Ko as verifyTopic,us as verifyValue};
