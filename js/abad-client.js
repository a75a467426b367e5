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
var it=class extends Error{name="ProofError";otherSigner=!1;constructor(t,n){super(`step ${t}: ${n}`),this.step=t,this.reason=n}};function A(e,t,n){if(!e)throw new it(
t,n)}var Ue=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function Yt(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function Pr(e){if(!Number.isSafeInteger(e)||e<0)throw new Error(
"positive integer expected, got "+e)}function tt(e,...t){if(!Yt(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("\
Uint8Array expected of length "+t+", got length="+e.length)}function $r(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function Bs(e,t){tt(e);let n=t.outputLen;if(e.length<n)throw new Error("digestInto() expects output buffer of length at least "+n)}function Re(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function Gn(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function ht(e,t){return e<<32-t|
e>>>t}var vs=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Qc=Array.from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function Z(e){
if(tt(e),vs)return e.toHex();let t="";for(let n=0;n<e.length;n++)t+=Qc[e[n]];return t}var ee={_0:48,_9:57,A:65,F:70,a:97,f:102};function Es(e){if(e>=ee._0&&e<=ee.
_9)return e-ee._0;if(e>=ee.A&&e<=ee.F)return e-(ee.A-10);if(e>=ee.a&&e<=ee.f)return e-(ee.a-10)}function Le(e){if(typeof e!="string")throw new Error("hex string\
 expected, got "+typeof e);if(vs)return Uint8Array.fromHex(e);let t=e.length,n=t/2;if(t%2)throw new Error("hex string expected, got unpadded hex of length "+t);
let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=Es(e.charCodeAt(s)),c=Es(e.charCodeAt(s+1));if(i===void 0||c===void 0){let a=e[s]+e[s+1];throw new Error(
'hex string expected, got non-hex character "'+a+'" at index '+s)}r[o]=i*16+c}return r}function Xt(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function Zr(e){return typeof e=="string"&&(e=Xt(e)),tt(e),e}function Y(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];tt(o),t+=o.length}let n=new Uint8Array(t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),
o+=s.length}return n}var Zn=class{};function Gr(e){let t=r=>e().update(Zr(r)).digest(),n=e();return t.outputLen=n.outputLen,t.blockLen=n.blockLen,t.create=()=>e(),t}function me(e=32){if(Ue&&typeof Ue.getRandomValues=="function")return Ue.getRandomValues(new Uint8Array(e));if(Ue&&typeof Ue.randomBytes=="function")return Uint8Array.
from(Ue.randomBytes(e));throw new Error("crypto.getRandomValues must be defined")}function Jc(e,t,n,r){if(typeof e.setBigUint64=="function")return e.setBigUint64(t,n,r);let o=BigInt(32),s=BigInt(4294967295),i=Number(n>>o&s),c=Number(n&s),a=r?
4:0,f=r?0:4;e.setUint32(t+a,i,r),e.setUint32(t+f,c,r)}function Ss(e,t,n){return e&t^~e&n}function As(e,t,n){return e&t^e&n^t&n}var pn=class extends Zn{constructor(t,n,r,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=t,this.outputLen=n,this.padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),
this.view=Gn(this.buffer)}update(t){$r(this),t=Zr(t),tt(t);let{view:n,buffer:r,blockLen:o}=this,s=t.length;for(let i=0;i<s;){let c=Math.min(o-this.pos,s-i);if(c===
o){let a=Gn(t);for(;o<=s-i;i+=o)this.process(a,i);continue}r.set(t.subarray(i,i+c),this.pos),this.pos+=c,i+=c,this.pos===o&&(this.process(n,0),this.pos=0)}return this.
length+=t.length,this.roundClean(),this}digestInto(t){$r(this),Bs(t,this),this.finished=!0;let{buffer:n,view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,Re(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(r,0),i=0);for(let u=i;u<o;u++)n[u]=0;Jc(r,o-8,BigInt(this.length*8),s),this.process(r,0);let c=Gn(t),
a=this.outputLen;if(a%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let f=a/4,l=this.get();if(f>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let u=0;u<f;u++)c.setUint32(4*u,l[u],s)}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.destroy(),
r}_cloneInto(t){t||(t=new this.constructor),t.set(...this.get());let{blockLen:n,buffer:r,length:o,finished:s,destroyed:i,pos:c}=this;return t.destroyed=i,t.finished=
s,t.length=o,t.pos=c,o%n&&t.buffer.set(r),t}clone(){return this._cloneInto()}},ne=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var lt=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var Fn=BigInt(4294967295),_s=BigInt(32);function ta(e,t=!1){return t?{h:Number(e&Fn),l:Number(e>>_s&Fn)}:{h:Number(e>>_s&Fn)|0,l:Number(e&Fn)|0}}function Ts(e,t=!1){
let n=e.length,r=new Uint32Array(n),o=new Uint32Array(n);for(let s=0;s<n;s++){let{h:i,l:c}=ta(e[s],t);[r[s],o[s]]=[i,c]}return[r,o]}var Fr=(e,t,n)=>e>>>n,zr=(e,t,n)=>e<<32-n|t>>>n,Ce=(e,t,n)=>e>>>n|t<<32-n,De=(e,t,n)=>e<<32-n|t>>>n,mn=(e,t,n)=>e<<64-n|t>>>n-32,bn=(e,t,n)=>e>>>n-32|t<<64-n;function Wt(e,t,n,r){let o=(t>>>0)+(r>>>0);return{h:e+n+(o/2**32|0)|0,l:o|0}}var Os=(e,t,n)=>(e>>>0)+(t>>>0)+(n>>>0),ks=(e,t,n,r)=>t+n+r+(e/2**32|0)|0,Is=(e,t,n,r)=>(e>>>
0)+(t>>>0)+(n>>>0)+(r>>>0),Ns=(e,t,n,r,o)=>t+n+r+o+(e/2**32|0)|0,Us=(e,t,n,r,o)=>(e>>>0)+(t>>>0)+(n>>>0)+(r>>>0)+(o>>>0),Rs=(e,t,n,r,o,s)=>t+n+r+o+s+(e/2**32|0)|
0;var na=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),be=new Uint32Array(64),Vr=class extends pn{constructor(t=32){super(64,t,8,!1),this.A=ne[0]|0,this.B=ne[1]|
0,this.C=ne[2]|0,this.D=ne[3]|0,this.E=ne[4]|0,this.F=ne[5]|0,this.G=ne[6]|0,this.H=ne[7]|0}get(){let{A:t,B:n,C:r,D:o,E:s,F:i,G:c,H:a}=this;return[t,n,r,o,s,i,c,
a]}set(t,n,r,o,s,i,c,a){this.A=t|0,this.B=n|0,this.C=r|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=c|0,this.H=a|0}process(t,n){for(let u=0;u<16;u++,n+=4)be[u]=t.getUint32(
n,!1);for(let u=16;u<64;u++){let d=be[u-15],h=be[u-2],p=ht(d,7)^ht(d,18)^d>>>3,m=ht(h,17)^ht(h,19)^h>>>10;be[u]=m+be[u-7]+p+be[u-16]|0}let{A:r,B:o,C:s,D:i,E:c,F:a,
G:f,H:l}=this;for(let u=0;u<64;u++){let d=ht(c,6)^ht(c,11)^ht(c,25),h=l+d+Ss(c,a,f)+na[u]+be[u]|0,m=(ht(r,2)^ht(r,13)^ht(r,22))+As(r,o,s)|0;l=f,f=a,a=c,c=i+h|0,
i=s,s=o,o=r,r=h+m|0}r=r+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,c=c+this.E|0,a=a+this.F|0,f=f+this.G|0,l=l+this.H|0,this.set(r,o,s,i,c,a,f,l)}roundClean(){
Re(be)}destroy(){this.set(0,0,0,0,0,0,0,0),Re(this.buffer)}};var Ls=Ts(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(e=>BigInt(e))),ra=Ls[0],oa=Ls[1],ge=new Uint32Array(80),ye=new Uint32Array(
80),Kr=class extends pn{constructor(t=64){super(128,t,16,!1),this.Ah=lt[0]|0,this.Al=lt[1]|0,this.Bh=lt[2]|0,this.Bl=lt[3]|0,this.Ch=lt[4]|0,this.Cl=lt[5]|0,this.
Dh=lt[6]|0,this.Dl=lt[7]|0,this.Eh=lt[8]|0,this.El=lt[9]|0,this.Fh=lt[10]|0,this.Fl=lt[11]|0,this.Gh=lt[12]|0,this.Gl=lt[13]|0,this.Hh=lt[14]|0,this.Hl=lt[15]|0}get(){
let{Ah:t,Al:n,Bh:r,Bl:o,Ch:s,Cl:i,Dh:c,Dl:a,Eh:f,El:l,Fh:u,Fl:d,Gh:h,Gl:p,Hh:m,Hl:y}=this;return[t,n,r,o,s,i,c,a,f,l,u,d,h,p,m,y]}set(t,n,r,o,s,i,c,a,f,l,u,d,h,p,m,y){
this.Ah=t|0,this.Al=n|0,this.Bh=r|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=c|0,this.Dl=a|0,this.Eh=f|0,this.El=l|0,this.Fh=u|0,this.Fl=d|0,this.Gh=h|0,this.
Gl=p|0,this.Hh=m|0,this.Hl=y|0}process(t,n){for(let g=0;g<16;g++,n+=4)ge[g]=t.getUint32(n),ye[g]=t.getUint32(n+=4);for(let g=16;g<80;g++){let E=ge[g-15]|0,S=ye[g-
15]|0,O=Ce(E,S,1)^Ce(E,S,8)^Fr(E,S,7),_=De(E,S,1)^De(E,S,8)^zr(E,S,7),U=ge[g-2]|0,B=ye[g-2]|0,T=Ce(U,B,19)^mn(U,B,61)^Fr(U,B,6),L=De(U,B,19)^bn(U,B,61)^zr(U,B,6),
I=Is(_,L,ye[g-7],ye[g-16]),x=Ns(I,O,T,ge[g-7],ge[g-16]);ge[g]=x|0,ye[g]=I|0}let{Ah:r,Al:o,Bh:s,Bl:i,Ch:c,Cl:a,Dh:f,Dl:l,Eh:u,El:d,Fh:h,Fl:p,Gh:m,Gl:y,Hh:b,Hl:w}=this;
for(let g=0;g<80;g++){let E=Ce(u,d,14)^Ce(u,d,18)^mn(u,d,41),S=De(u,d,14)^De(u,d,18)^bn(u,d,41),O=u&h^~u&m,_=d&p^~d&y,U=Us(w,S,_,oa[g],ye[g]),B=Rs(U,b,E,O,ra[g],
ge[g]),T=U|0,L=Ce(r,o,28)^mn(r,o,34)^mn(r,o,39),I=De(r,o,28)^bn(r,o,34)^bn(r,o,39),x=r&s^r&c^s&c,v=o&i^o&a^i&a;b=m|0,w=y|0,m=h|0,y=p|0,h=u|0,p=d|0,{h:u,l:d}=Wt(
f|0,l|0,B|0,T|0),f=c|0,l=a|0,c=s|0,a=i|0,s=r|0,i=o|0;let N=Os(T,I,v);r=ks(N,B,L,x),o=N|0}({h:r,l:o}=Wt(this.Ah|0,this.Al|0,r|0,o|0)),{h:s,l:i}=Wt(this.Bh|0,this.
Bl|0,s|0,i|0),{h:c,l:a}=Wt(this.Ch|0,this.Cl|0,c|0,a|0),{h:f,l}=Wt(this.Dh|0,this.Dl|0,f|0,l|0),{h:u,l:d}=Wt(this.Eh|0,this.El|0,u|0,d|0),{h,l:p}=Wt(this.Fh|0,this.
Fl|0,h|0,p|0),{h:m,l:y}=Wt(this.Gh|0,this.Gl|0,m|0,y|0),{h:b,l:w}=Wt(this.Hh|0,this.Hl|0,b|0,w|0),this.set(r,o,s,i,c,a,f,l,u,d,h,p,m,y,b,w)}roundClean(){Re(ge,ye)}destroy(){
Re(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var gn=Gr(()=>new Vr);var qe=Gr(()=>new Kr);var Yr=BigInt(0),zn=BigInt(1);function Me(e,t=""){if(typeof e!="boolean"){let n=t&&`"${t}"`;throw new Error(n+"expected boolean, got type="+typeof e)}return e}function we(e,t,n=""){let r=Yt(
e),o=e?.length,s=t!==void 0;if(!r||s&&o!==t){let i=n&&`"${n}" `,c=s?` of length ${t}`:"",a=r?`length=${o}`:`type=${typeof e}`;throw new Error(i+"expected Uint8A\
rray"+c+", got "+a)}return e}function Cs(e){if(typeof e!="string")throw new Error("hex string expected, got "+typeof e);return e===""?Yr:BigInt("0x"+e)}function pt(e){return Cs(Z(e))}function wt(e){
return tt(e),Cs(Z(Uint8Array.from(e).reverse()))}function et(e,t){return Le(e.toString(16).padStart(t*2,"0"))}function Xr(e,t){return et(e,t).reverse()}function J(e,t,n){let r;if(typeof t=="string")try{r=Le(t)}catch(s){throw new Error(e+" must be hex string or Uint8Array, cause: "+s)}else if(Yt(t))r=Uint8Array.
from(t);else throw new Error(e+" must be hex string or Uint8Array");let o=r.length;if(typeof n=="number"&&o!==n)throw new Error(e+" of length "+n+" expected, go\
t "+o);return r}function G(e,t){if(e.length!==t.length)return!1;let n=0;for(let r=0;r<e.length;r++)n|=e[r]^t[r];return n===0}function Wr(e){return Uint8Array.from(
e)}var jr=e=>typeof e=="bigint"&&Yr<=e;function Qr(e,t,n){return jr(e)&&jr(t)&&jr(n)&&t<=e&&e<n}function Vn(e,t,n,r){if(!Qr(t,n,r))throw new Error("expected valid "+
e+": "+n+" <= n < "+r+", got "+t)}function re(e){let t;for(t=0;e>Yr;e>>=zn,t+=1);return t}function Ds(e,t){return e>>BigInt(t)&zn}var Ht=e=>(zn<<BigInt(e))-zn;function qs(e){return typeof e=="function"&&Number.isSafeInteger(e.outputLen)}function oe(e,t,n={}){if(!e||typeof e!="object")throw new Error("expected valid op\
tions object");function r(o,s,i){let c=e[o];if(i&&c===void 0)return;let a=typeof c;if(a!==s||c===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${a}`)}Object.entries(t).forEach(([o,s])=>r(o,s,!1)),Object.entries(n).forEach(([o,s])=>r(o,s,!0))}var Xe=()=>{throw new Error("not implemented")};function xe(e){
let t=new WeakMap;return(n,...r)=>{let o=t.get(n);if(o!==void 0)return o;let s=e(n,...r);return t.set(n,s),s}}var W=new Uint8Array,M=(...e)=>Y(...e.map(t=>typeof t=="string"?Xt(t):t)),F=(...e)=>gn(M(...e)),St=e=>new DataView(e.buffer,e.byteOffset,e.length);function Qt(e){
let t=new Uint8Array(8);return St(t).setBigUint64(0,BigInt(e)),t}function Pt(e){try{return Le(e)}catch{return null}}function Ee(e){let n="";for(let r=0;r<e.length;r+=
12288)n+=btoa(String.fromCharCode(...e.subarray(r,r+12288)));return n}var Ms=new Int8Array(128).fill(-1);[..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwx\
yz0123456789+/"].forEach((e,t)=>Ms[e.charCodeAt(0)]=t);function He(e){if(e.length%4!==0)return null;let t=e.length-(e.endsWith("==")?2:e.endsWith("=")?1:0),n=new Uint8Array(
Math.floor(t*3/4));for(let r=0,o=0,s=0,i=0;r<t;r++){let c=Ms[e.charCodeAt(r)]??-1;if(c<0)return null;s=s<<6|c,(i+=6)>=8&&(n[o++]=s>>(i-=8))}return n}var sa=16<<20,$s=65536,to=0,Hs=1,ia=2,ca=4,aa=5,fa=244,la=245,Zs=246,Ps=32,eo="a later format, which needs a newer checker",Jr=class{at=0;constructor(t,n){this.
data=t,this.step=n}need(t,n){t||A(!1,this.step,`CBOR at byte ${this.at}: ${n}`)}accept(t){return this.data[this.at]!==t?!1:(this.at++,!0)}skip(t){this.need(t<=this.
data.length-this.at,"cut short"),this.at+=Number(t)}head(t){this.skip(1);let n=this.data[this.at-1],r=n&31;if(this.need(n>>5===t&&r<28,"wrong type"),r<24)return r;
let o=1<<r-24;this.skip(o);let s=0n;for(let i=this.at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer t\
han needed"),o===8?s:Number(s)}elements(t){let n=this.accept(Zs)?0:this.head(ca);return this.need(n<=t,"too many elements"),Number(n)}};function se(e,t,n){let r=new Jr(
t,n);r.need(t.length<=sa,"more than 16 MiB");let o=e(r);return r.need(r.at===t.length,"bytes are left over"),o}var Be=e=>BigInt(e.head(to)),Kn=e=>t=>{let n=t.head(
to);return t.need(n<2**e,"a number is too large"),Number(n)};function Gs(e){return e.accept(la)?!0:(e.need(e.accept(fa),"wrong type"),!1)}function ot(e){if(e.accept(
Zs))return W;let t=e.head(ia),n=e.at;return e.skip(t),e.data.subarray(n,e.at)}function mt(e){let t=ot(e);return e.need(t.length===32,"a hash does not have 32 by\
tes"),t}function Fs(e){let t=mt(e);return e.need(t.some(Boolean),"a hash is zero and not left out"),t}var $t=(e,t=$s)=>n=>{let r=[];for(let o=n.elements(t);o>0;o--)
r.push(e(n));return r};function zs(e){for(let t=e.elements($s);t>0;t--)e.need(e.head(e.data[e.at]>>5===Hs?Hs:to)<2**63,"a number is too large")}var ua=e=>!e||typeof e==
"object"&&"length"in e&&e.length===0;function At(e,t={}){let n=Object.entries(e);return r=>{let o=r.at,s={},i=Number(r.head(aa));return n.forEach(([c,a],f)=>{i>
0&&r.accept(c==="format"?Ps:f)?(i--,s[c]=a(r),c in t&&r.need(!ua(s[c]),`${c} is empty and not left out`)):(c in t||r.need(!1,`${c} is missing`),s[c]=t[c])}),r.need(
i===0,r.data[r.at]===Ps?eo:"unknown key"),s.encoded=r.data.subarray(o,r.at),s}}var Xn=4096,ve=At({version:Kn(16),cluster:mt,era:Be,height:Be,previous:mt,time:Be,accepted:zs,root:mt,values:Be,roster:mt,next:Fs,last:Gs},{next:W,last:!1}),Wn=e=>M(
"abad/block/v1",F(e.encoded)),Qn=({digest:e,skip:t})=>t.length===0?e:F(e,t),Jn=e=>F(Uint8Array.of(0),e),yn=(e,t)=>F(Uint8Array.of(1),e,t),Vs=e=>2**(31-Math.clz32(
e-1));function jn(e){if(e.length===1)return Jn(e[0]);let t=Vs(e.length);return yn(jn(e.slice(0,t)),jn(e.slice(t)))}function Yn(e,t,n,r){if(n===1)return r.length===
0?Jn(e):null;if(r.length===0)return null;let o=Vs(n),s=r[r.length-1],i=r.slice(0,-1),c=t<o?Yn(e,t,o,i):Yn(e,t-o,n-o,i);return c&&(t<o?yn(c,s):yn(s,c))}var xt=BigInt(0),ct=BigInt(1),Pe=BigInt(2),js=BigInt(3),Ys=BigInt(4),Xs=BigInt(5),da=BigInt(7),Ws=BigInt(8),ha=BigInt(9),Qs=BigInt(16);function Q(e,t){let n=e%t;
return n>=xt?n:t+n}function Zt(e,t,n){let r=e;for(;t-- >xt;)r*=r,r%=n;return r}function Ks(e,t){if(e===xt)throw new Error("invert: expected non-zero number");if(t<=xt)throw new Error(
"invert: expected positive modulus, got "+t);let n=Q(e,t),r=t,o=xt,s=ct,i=ct,c=xt;for(;n!==xt;){let f=r/n,l=r%n,u=o-i*f,d=s-c*f;r=n,n=l,o=i,s=c,i=u,c=d}if(r!==ct)
throw new Error("invert: does not exist");return Q(o,t)}function no(e,t,n){if(!e.eql(e.sqr(t),n))throw new Error("Cannot find square root")}function Js(e,t){let n=(e.
ORDER+ct)/Ys,r=e.pow(t,n);return no(e,r,t),r}function pa(e,t){let n=(e.ORDER-Xs)/Ws,r=e.mul(t,Pe),o=e.pow(r,n),s=e.mul(t,o),i=e.mul(e.mul(s,Pe),o),c=e.mul(s,e.sub(
i,e.ONE));return no(e,c,t),c}function ma(e){let t=Et(e),n=ti(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+da)/Qs;return(c,a)=>{let f=c.pow(a,i),l=c.mul(
f,r),u=c.mul(f,o),d=c.mul(f,s),h=c.eql(c.sqr(l),a),p=c.eql(c.sqr(u),a);f=c.cmov(f,l,h),l=c.cmov(d,u,p);let m=c.eql(c.sqr(l),a),y=c.cmov(f,l,m);return no(c,y,a),
y}}function ti(e){if(e<js)throw new Error("sqrt is not defined for small field");let t=e-ct,n=0;for(;t%Pe===xt;)t/=Pe,n++;let r=Pe,o=Et(e);for(;wn(o,r)===1;)if(r++>
1e3)throw new Error("Cannot find square root: probably non-prime P");if(n===1)return Js;let s=o.pow(r,t),i=(t+ct)/Pe;return function(a,f){if(a.is0(f))return f;if(wn(
a,f)!==1)throw new Error("Cannot find square root");let l=n,u=a.mul(a.ONE,s),d=a.pow(f,t),h=a.pow(f,i);for(;!a.eql(d,a.ONE);){if(a.is0(d))return a.ZERO;let p=1,
m=a.sqr(d);for(;!a.eql(m,a.ONE);)if(p++,m=a.sqr(m),p===l)throw new Error("Cannot find square root");let y=ct<<BigInt(l-p-1),b=a.pow(u,y);l=p,u=a.sqr(b),d=a.mul(
d,u),h=a.mul(h,b)}return h}}function ba(e){return e%Ys===js?Js:e%Ws===Xs?pa:e%Qs===ha?ma(e):ti(e)}var ie=(e,t)=>(Q(e,t)&ct)===ct,ga=["create","isValid","is0","n\
eg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function tr(e){let t={ORDER:"bigint",MASK:"bigint",BYTES:"number",BITS:"\
number"},n=ga.reduce((r,o)=>(r[o]="function",r),t);return oe(e,n),e}function xn(e,t,n){if(n<xt)throw new Error("invalid exponent, negatives unsupported");if(n===
xt)return e.ONE;if(n===ct)return t;let r=e.ONE,o=t;for(;n>xt;)n&ct&&(r=e.mul(r,o)),o=e.sqr(o),n>>=ct;return r}function It(e,t,n=!1){let r=new Array(t.length).fill(
n?e.ZERO:void 0),o=t.reduce((i,c,a)=>e.is0(c)?i:(r[a]=i,e.mul(i,c)),e.ONE),s=e.inv(o);return t.reduceRight((i,c,a)=>e.is0(c)?i:(r[a]=e.mul(i,r[a]),e.mul(i,c)),s),
r}function wn(e,t){let n=(e.ORDER-ct)/Pe,r=e.pow(t,n),o=e.eql(r,e.ONE),s=e.eql(r,e.ZERO),i=e.eql(r,e.neg(e.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function ro(e,t){t!==void 0&&Pr(t);let n=t!==void 0?t:e.toString(2).length,r=Math.ceil(n/8);return{nBitLength:n,nByteLength:r}}function Et(e,t,n=!1,r={}){if(e<=
xt)throw new Error("invalid field: expected ORDER > 0, got "+e);let o,s,i=!1,c;if(typeof t=="object"&&t!=null){if(r.sqrt||n)throw new Error("cannot specify opts\
 in two arguments");let d=t;d.BITS&&(o=d.BITS),d.sqrt&&(s=d.sqrt),typeof d.isLE=="boolean"&&(n=d.isLE),typeof d.modFromBytes=="boolean"&&(i=d.modFromBytes),c=d.
allowedLengths}else typeof t=="number"&&(o=t),r.sqrt&&(s=r.sqrt);let{nBitLength:a,nByteLength:f}=ro(e,o);if(f>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,u=Object.freeze({ORDER:e,isLE:n,BITS:a,BYTES:f,MASK:Ht(a),ZERO:xt,ONE:ct,allowedLengths:c,create:d=>Q(d,e),isValid:d=>{if(typeof d!="\
bigint")throw new Error("invalid field element: expected bigint, got "+typeof d);return xt<=d&&d<e},is0:d=>d===xt,isValidNot0:d=>!u.is0(d)&&u.isValid(d),isOdd:d=>(d&
ct)===ct,neg:d=>Q(-d,e),eql:(d,h)=>d===h,sqr:d=>Q(d*d,e),add:(d,h)=>Q(d+h,e),sub:(d,h)=>Q(d-h,e),mul:(d,h)=>Q(d*h,e),pow:(d,h)=>xn(u,d,h),div:(d,h)=>Q(d*Ks(h,e),
e),sqrN:d=>d*d,addN:(d,h)=>d+h,subN:(d,h)=>d-h,mulN:(d,h)=>d*h,inv:d=>Ks(d,e),sqrt:s||(d=>(l||(l=ba(e)),l(u,d))),toBytes:d=>n?Xr(d,f):et(d,f),fromBytes:(d,h=!0)=>{
if(c){if(!c.includes(d.length)||d.length>f)throw new Error("Field.fromBytes: expected "+c+" bytes, got "+d.length);let m=new Uint8Array(f);m.set(d,n?0:m.length-
d.length),d=m}if(d.length!==f)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+d.length);let p=n?wt(d):pt(d);if(i&&(p=Q(p,e)),!h&&!u.isValid(p))throw new Error(
"invalid field element: outside of range 0..ORDER");return p},invertBatch:d=>It(u,d),cmov:(d,h,p)=>p?h:d});return Object.freeze(u)}function ei(e){if(typeof e!="bigint")throw new Error("field order must be bigint");let t=e.toString(2).length;return Math.ceil(t/8)}function er(e){let t=ei(e);return t+
Math.ceil(t/2)}function oo(e,t,n=!1){let r=e.length,o=ei(t),s=er(t);if(r<16||r<s||r>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+r);let i=n?wt(
e):pt(e),c=Q(i,t-ct)+ct;return n?Xr(c,o):et(c,o)}var Qe=BigInt(0),$e=BigInt(1);function En(e,t){let n=t.negate();return e?n:t}function Nt(e,t){let n=It(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(
n[o])))}function si(e,t){if(!Number.isSafeInteger(e)||e<=0||e>t)throw new Error("invalid window size, expected [1.."+t+"], got W="+e)}function so(e,t){si(e,t);let n=Math.
ceil(t/e)+1,r=2**(e-1),o=2**e,s=Ht(e),i=BigInt(e);return{windows:n,windowSize:r,mask:s,maxNumber:o,shiftBy:i}}function ni(e,t,n){let{windowSize:r,mask:o,maxNumber:s,
shiftBy:i}=n,c=Number(e&o),a=e>>i;c>r&&(c-=s,a+=$e);let f=t*r,l=f+Math.abs(c)-1,u=c===0,d=c<0,h=t%2!==0;return{nextN:a,offset:l,isZero:u,isNeg:d,isNegF:h,offsetF:f}}
function wa(e,t){if(!Array.isArray(e))throw new Error("array expected");e.forEach((n,r)=>{if(!(n instanceof t))throw new Error("invalid point at index "+r)})}function xa(e,t){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((n,r)=>{if(!t.isValid(n))throw new Error("invalid scalar at index "+r)})}var io=new WeakMap,
ii=new WeakMap;function co(e){return ii.get(e)||1}function ri(e){if(e!==Qe)throw new Error("invalid wNAF")}var Je=class{constructor(t,n){this.BASE=t.BASE,this.ZERO=
t.ZERO,this.Fn=t.Fn,this.bits=n}_unsafeLadder(t,n,r=this.ZERO){let o=t;for(;n>Qe;)n&$e&&(r=r.add(o)),o=o.double(),n>>=$e;return r}precomputeWindow(t,n){let{windows:r,
windowSize:o}=so(n,this.bits),s=[],i=t,c=i;for(let a=0;a<r;a++){c=i,s.push(c);for(let f=1;f<o;f++)c=c.add(i),s.push(c);i=c.double()}return s}wNAF(t,n,r){if(!this.
Fn.isValid(r))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=so(t,this.bits);for(let c=0;c<i.windows;c++){let{nextN:a,offset:f,isZero:l,isNeg:u,
isNegF:d,offsetF:h}=ni(r,c,i);r=a,l?s=s.add(En(d,n[h])):o=o.add(En(u,n[f]))}return ri(r),{p:o,f:s}}wNAFUnsafe(t,n,r,o=this.ZERO){let s=so(t,this.bits);for(let i=0;i<
s.windows&&r!==Qe;i++){let{nextN:c,offset:a,isZero:f,isNeg:l}=ni(r,i,s);if(r=c,!f){let u=n[a];o=o.add(l?u.negate():u)}}return ri(r),o}getPrecomputes(t,n,r){let o=io.
get(n);return o||(o=this.precomputeWindow(n,t),t!==1&&(typeof r=="function"&&(o=r(o)),io.set(n,o))),o}cached(t,n,r){let o=co(t);return this.wNAF(o,this.getPrecomputes(
o,t,r),n)}unsafe(t,n,r,o){let s=co(t);return s===1?this._unsafeLadder(t,n,o):this.wNAFUnsafe(s,this.getPrecomputes(s,t,r),n,o)}createCache(t,n){si(n,this.bits),
ii.set(t,n),io.delete(t)}hasCache(t){return co(t)!==1}};function ci(e,t,n,r){let o=t,s=e.ZERO,i=e.ZERO;for(;n>Qe||r>Qe;)n&$e&&(s=s.add(o)),r&$e&&(i=i.add(o)),o=
o.double(),n>>=$e,r>>=$e;return{p1:s,p2:i}}function tn(e,t,n,r){wa(n,e),xa(r,t);let o=n.length,s=r.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=e.ZERO,c=re(BigInt(o)),a=1;c>12?a=c-3:c>4?a=c-2:c>0&&(a=2);let f=Ht(a),l=new Array(Number(f)+1).fill(i),u=Math.floor((t.BITS-1)/
a)*a,d=i;for(let h=u;h>=0;h-=a){l.fill(i);for(let m=0;m<s;m++){let y=r[m],b=Number(y>>BigInt(h)&f);l[b]=l[b].add(n[m])}let p=i;for(let m=l.length-1,y=i;m>0;m--)
y=y.add(l[m]),p=p.add(y);if(d=d.add(p),h!==0)for(let m=0;m<a;m++)d=d.double()}return d}function oi(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return tr(t),t}else return Et(e,{isLE:n})}function nr(e,t,n={},r){
if(r===void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);for(let a of["p","n","h"]){let f=t[a];if(!(typeof f==
"bigint"&&f>Qe))throw new Error(`CURVE.${a} must be positive bigint`)}let o=oi(t.p,n.Fp,r),s=oi(t.n,n.Fn,r),c=["Gx","Gy","a",e==="weierstrass"?"b":"d"];for(let a of c)
if(!o.isValid(t[a]))throw new Error(`CURVE.${a} must be valid field element of CURVE.Fp`);return t=Object.freeze(Object.assign({},t)),{CURVE:t,Fp:o,Fn:s}}var Ea=pt;function Se(e,t){if(Bn(e),Bn(t),e<0||e>=1<<8*t)throw new Error("invalid I2OSP input: "+e);let n=Array.from({length:t}).fill(0);for(let r=t-1;r>=0;r--)
n[r]=e&255,e>>>=8;return new Uint8Array(n)}function Ba(e,t){let n=new Uint8Array(e.length);for(let r=0;r<e.length;r++)n[r]=e[r]^t[r];return n}function Bn(e){if(!Number.
isSafeInteger(e))throw new Error("number expected")}function ai(e){if(!Yt(e)&&typeof e!="string")throw new Error("DST must be Uint8Array or string");return typeof e==
"string"?Xt(e):e}function va(e,t,n,r){tt(e),Bn(n),t=ai(t),t.length>255&&(t=r(Y(Xt("H2C-OVERSIZE-DST-"),t)));let{outputLen:o,blockLen:s}=r,i=Math.ceil(n/o);if(n>
65535||i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let c=Y(t,Se(t.length,1)),a=Se(0,s),f=Se(n,2),l=new Array(i),u=r(Y(a,e,f,Se(0,1),c));l[0]=
r(Y(u,Se(1,1),c));for(let h=1;h<=i;h++){let p=[Ba(u,l[h-1]),Se(h+1,1),c];l[h]=r(Y(...p))}return Y(...l).slice(0,n)}function Sa(e,t,n,r,o){if(tt(e),Bn(n),t=ai(t),
t.length>255){let s=Math.ceil(2*r/8);t=o.create({dkLen:s}).update(Xt("H2C-OVERSIZE-DST-")).update(t).digest()}if(n>65535||t.length>255)throw new Error("expand_m\
essage_xof: invalid lenInBytes");return o.create({dkLen:n}).update(e).update(Se(n,2)).update(t).update(Se(t.length,1)).digest()}function ao(e,t,n){oe(n,{p:"bigi\
nt",m:"number",k:"number",hash:"function"});let{p:r,k:o,m:s,hash:i,expand:c,DST:a}=n;if(!qs(n.hash))throw new Error("expected valid hash");tt(e),Bn(t);let f=r.toString(
2).length,l=Math.ceil((f+o)/8),u=t*s*l,d;if(c==="xmd")d=va(e,a,u,i);else if(c==="xof")d=Sa(e,a,u,o,i);else if(c==="_internal_pass")d=e;else throw new Error('exp\
and must be "xmd" or "xof"');let h=new Array(t);for(let p=0;p<t;p++){let m=new Array(s);for(let y=0;y<s;y++){let b=l*(y+p*s),w=d.subarray(b,b+l);m[y]=Q(Ea(w),r)}
h[p]=m}return h}function fo(e,t){let n=t.map(r=>Array.from(r).reverse());return(r,o)=>{let[s,i,c,a]=n.map(u=>u.reduce((d,h)=>e.add(e.mul(d,r),h))),[f,l]=It(e,[i,
a],!0);return r=e.mul(s,f),o=e.mul(o,e.mul(c,l)),{x:r,y:o}}}var Aa=Xt("HashToScalar-");function lo(e,t,n){if(typeof t!="function")throw new Error("mapToCurve() \
must be defined");function r(s){return e.fromAffine(t(s))}function o(s){let i=s.clearCofactor();return i.equals(e.ZERO)?e.ZERO:(i.assertValidity(),i)}return{defaults:n,
hashToCurve(s,i){let c=Object.assign({},n,i),a=ao(s,2,c),f=r(a[0]),l=r(a[1]);return o(f.add(l))},encodeToCurve(s,i){let c=n.encodeDST?{DST:n.encodeDST}:{},a=Object.
assign({},n,c,i),f=ao(s,1,a),l=r(f[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(r(s))},hashToScalar(s,i){let c=e.Fn.ORDER,a=Object.assign({},n,{p:c,m:1,DST:Aa},i);return ao(s,1,
a)[0][0]}}}var fi=(e,t)=>(e+(e>=0?t:-t)/ce)/t;function _a(e,t,n){let[[r,o],[s,i]]=t,c=fi(i*e,n),a=fi(-o*e,n),f=e-c*r-a*s,l=-c*o-a*i,u=f<Ze,d=l<Ze;u&&(f=-f),d&&(l=-l);let h=Ht(
Math.ceil(re(n)/2))+Bt;if(f<Ze||f>=h||l<Ze||l>=h)throw new Error("splitScalar (endomorphism): failed, k="+e);return{k1neg:u,k1:f,k2neg:d,k2:l}}var Ze=BigInt(0),Bt=BigInt(1),ce=BigInt(2),en=BigInt(3),uo=BigInt(4);function vn(e,t){let{BYTES:n}=e,r;if(typeof t=="bigint")r=t;else{let o=J("private key",t);try{
r=e.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${n}, got ${typeof t}`)}}if(!e.isValidNot0(r))throw new Error("invalid privat\
e key: out of range [1..N-1]");return r}function Ta(e,t={}){let n=nr("weierstrass",e,t),{Fp:r,Fn:o}=n,s=n.CURVE,{h:i,n:c}=s;oe(t,{},{allowInfinityPoint:"boolean",
clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:a}=t;if(a&&(!r.is0(s.
a)||typeof a.beta!="bigint"||!Array.isArray(a.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let f=Ia(r,o);function l(){
if(!r.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function u(I,x,v){let{x:N,y:q}=x.toAffine(),z=r.toBytes(N);if(Me(v,"is\
Compressed"),v){l();let k=!r.isOdd(q);return Y(Oa(k),z)}else return Y(Uint8Array.of(4),z,r.toBytes(q))}function d(I){we(I,void 0,"Point");let{publicKey:x,publicKeyUncompressed:v}=f,
N=I.length,q=I[0],z=I.subarray(1);if(N===x&&(q===2||q===3)){let k=r.fromBytes(z);if(!r.isValid(k))throw new Error("bad point: is not on curve, wrong x");let R=m(
k),C;try{C=r.sqrt(R)}catch(ft){let rt=ft instanceof Error?": "+ft.message:"";throw new Error("bad point: is not on curve, sqrt error"+rt)}l();let P=r.isOdd(C);return(q&
1)===1!==P&&(C=r.neg(C)),{x:k,y:C}}else if(N===v&&q===4){let k=r.BYTES,R=r.fromBytes(z.subarray(0,k)),C=r.fromBytes(z.subarray(k,k*2));if(!y(R,C))throw new Error(
"bad point: is not on curve");return{x:R,y:C}}else throw new Error(`bad point: got length ${N}, expected compressed=${x} or uncompressed=${v}`)}let h=t.toBytes||
u,p=t.fromBytes||d;function m(I){let x=r.sqr(I),v=r.mul(x,I);return r.add(r.add(v,r.mul(I,s.a)),s.b)}function y(I,x){let v=r.sqr(x),N=m(I);return r.eql(v,N)}if(!y(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let b=r.mul(r.pow(s.a,en),uo),w=r.mul(r.sqr(s.b),BigInt(27));if(r.is0(r.add(b,w)))throw new Error(
"bad curve params: a or b");function g(I,x,v=!1){if(!r.isValid(x)||v&&r.is0(x))throw new Error(`bad point coordinate ${I}`);return x}function E(I){if(!(I instanceof
B))throw new Error("ProjectivePoint expected")}function S(I){if(!a||!a.basises)throw new Error("no endo");return _a(I,a.basises,o.ORDER)}let O=xe((I,x)=>{let{X:v,
Y:N,Z:q}=I;if(r.eql(q,r.ONE))return{x:v,y:N};let z=I.is0();x==null&&(x=z?r.ONE:r.inv(q));let k=r.mul(v,x),R=r.mul(N,x),C=r.mul(q,x);if(z)return{x:r.ZERO,y:r.ZERO};
if(!r.eql(C,r.ONE))throw new Error("invZ was invalid");return{x:k,y:R}}),_=xe(I=>{if(I.is0()){if(t.allowInfinityPoint&&!r.is0(I.Y))return;throw new Error("bad p\
oint: ZERO")}let{x,y:v}=I.toAffine();if(!r.isValid(x)||!r.isValid(v))throw new Error("bad point: x or y not field elements");if(!y(x,v))throw new Error("bad poi\
nt: equation left != right");if(!I.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function U(I,x,v,N,q){return v=new B(r.mul(
v.X,I),v.Y,v.Z),x=En(N,x),v=En(q,v),x.add(v)}class B{constructor(x,v,N){this.X=g("x",x),this.Y=g("y",v,!0),this.Z=g("z",N),Object.freeze(this)}static CURVE(){return s}static fromAffine(x){
let{x:v,y:N}=x||{};if(!x||!r.isValid(v)||!r.isValid(N))throw new Error("invalid affine point");if(x instanceof B)throw new Error("projective point not allowed");
return r.is0(v)&&r.is0(N)?B.ZERO:new B(v,N,r.ONE)}static fromBytes(x){let v=B.fromAffine(p(we(x,void 0,"point")));return v.assertValidity(),v}static fromHex(x){
return B.fromBytes(J("pointHex",x))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(x=8,v=!0){return L.createCache(this,x),v||this.
multiply(en),this}assertValidity(){_(this)}hasEvenY(){let{y:x}=this.toAffine();if(!r.isOdd)throw new Error("Field doesn't support isOdd");return!r.isOdd(x)}equals(x){
E(x);let{X:v,Y:N,Z:q}=this,{X:z,Y:k,Z:R}=x,C=r.eql(r.mul(v,R),r.mul(z,q)),P=r.eql(r.mul(N,R),r.mul(k,q));return C&&P}negate(){return new B(this.X,r.neg(this.Y),
this.Z)}double(){let{a:x,b:v}=s,N=r.mul(v,en),{X:q,Y:z,Z:k}=this,R=r.ZERO,C=r.ZERO,P=r.ZERO,$=r.mul(q,q),ft=r.mul(z,z),rt=r.mul(k,k),X=r.mul(q,z);return X=r.add(
X,X),P=r.mul(q,k),P=r.add(P,P),R=r.mul(x,P),C=r.mul(N,rt),C=r.add(R,C),R=r.sub(ft,C),C=r.add(ft,C),C=r.mul(R,C),R=r.mul(X,R),P=r.mul(N,P),rt=r.mul(x,rt),X=r.sub(
$,rt),X=r.mul(x,X),X=r.add(X,P),P=r.add($,$),$=r.add(P,$),$=r.add($,rt),$=r.mul($,X),C=r.add(C,$),rt=r.mul(z,k),rt=r.add(rt,rt),$=r.mul(rt,X),R=r.sub(R,$),P=r.mul(
rt,ft),P=r.add(P,P),P=r.add(P,P),new B(R,C,P)}add(x){E(x);let{X:v,Y:N,Z:q}=this,{X:z,Y:k,Z:R}=x,C=r.ZERO,P=r.ZERO,$=r.ZERO,ft=s.a,rt=r.mul(s.b,en),X=r.mul(v,z),
qt=r.mul(N,k),Mt=r.mul(q,R),Ye=r.add(v,N),yt=r.add(z,k);Ye=r.mul(Ye,yt),yt=r.add(X,qt),Ye=r.sub(Ye,yt),yt=r.add(v,q);let jt=r.add(z,R);return yt=r.mul(yt,jt),jt=
r.add(X,Mt),yt=r.sub(yt,jt),jt=r.add(N,q),C=r.add(k,R),jt=r.mul(jt,C),C=r.add(qt,Mt),jt=r.sub(jt,C),$=r.mul(ft,yt),C=r.mul(rt,Mt),$=r.add(C,$),C=r.sub(qt,$),$=r.
add(qt,$),P=r.mul(C,$),qt=r.add(X,X),qt=r.add(qt,X),Mt=r.mul(ft,Mt),yt=r.mul(rt,yt),qt=r.add(qt,Mt),Mt=r.sub(X,Mt),Mt=r.mul(ft,Mt),yt=r.add(yt,Mt),X=r.mul(qt,yt),
P=r.add(P,X),X=r.mul(jt,yt),C=r.mul(Ye,C),C=r.sub(C,X),X=r.mul(Ye,qt),$=r.mul(jt,$),$=r.add($,X),new B(C,P,$)}subtract(x){return this.add(x.negate())}is0(){return this.
equals(B.ZERO)}multiply(x){let{endo:v}=t;if(!o.isValidNot0(x))throw new Error("invalid scalar: out of range");let N,q,z=k=>L.cached(this,k,R=>Nt(B,R));if(v){let{
k1neg:k,k1:R,k2neg:C,k2:P}=S(x),{p:$,f:ft}=z(R),{p:rt,f:X}=z(P);q=ft.add(X),N=U(v.beta,$,rt,k,C)}else{let{p:k,f:R}=z(x);N=k,q=R}return Nt(B,[N,q])[0]}multiplyUnsafe(x){
let{endo:v}=t,N=this;if(!o.isValid(x))throw new Error("invalid scalar: out of range");if(x===Ze||N.is0())return B.ZERO;if(x===Bt)return N;if(L.hasCache(this))return this.
multiply(x);if(v){let{k1neg:q,k1:z,k2neg:k,k2:R}=S(x),{p1:C,p2:P}=ci(B,N,z,R);return U(v.beta,C,P,q,k)}else return L.unsafe(N,x)}multiplyAndAddUnsafe(x,v,N){let q=this.
multiplyUnsafe(v).add(x.multiplyUnsafe(N));return q.is0()?void 0:q}toAffine(x){return O(this,x)}isTorsionFree(){let{isTorsionFree:x}=t;return i===Bt?!0:x?x(B,this):
L.unsafe(this,c).is0()}clearCofactor(){let{clearCofactor:x}=t;return i===Bt?this:x?x(B,this):this.multiplyUnsafe(i)}isSmallOrder(){return this.multiplyUnsafe(i).
is0()}toBytes(x=!0){return Me(x,"isCompressed"),this.assertValidity(),h(B,this,x)}toHex(x=!0){return Z(this.toBytes(x))}toString(){return`<Point ${this.is0()?"Z\
ERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.Z}toRawBytes(x=!0){return this.toBytes(x)}_setWindowSize(x){this.precompute(
x)}static normalizeZ(x){return Nt(B,x)}static msm(x,v){return tn(B,o,x,v)}static fromPrivateKey(x){return B.BASE.multiply(vn(o,x))}}B.BASE=new B(s.Gx,s.Gy,r.ONE),
B.ZERO=new B(r.ZERO,r.ONE,r.ZERO),B.Fp=r,B.Fn=o;let T=o.BITS,L=new Je(B,t.endo?Math.ceil(T/2):T);return B.BASE.precompute(8),B}function Oa(e){return Uint8Array.
of(e?2:3)}function ka(e,t){let n=e.ORDER,r=Ze;for(let p=n-Bt;p%ce===Ze;p/=ce)r+=Bt;let o=r,s=ce<<o-Bt-Bt,i=s*ce,c=(n-Bt)/i,a=(c-Bt)/ce,f=i-Bt,l=s,u=e.pow(t,c),d=e.
pow(t,(c+Bt)/ce),h=(p,m)=>{let y=u,b=e.pow(m,f),w=e.sqr(b);w=e.mul(w,m);let g=e.mul(p,w);g=e.pow(g,a),g=e.mul(g,b),b=e.mul(g,m),w=e.mul(g,p);let E=e.mul(w,b);g=
e.pow(E,l);let S=e.eql(g,e.ONE);b=e.mul(w,d),g=e.mul(E,y),w=e.cmov(b,w,S),E=e.cmov(g,E,S);for(let O=o;O>Bt;O--){let _=O-ce;_=ce<<_-Bt;let U=e.pow(E,_),B=e.eql(U,
e.ONE);b=e.mul(w,y),y=e.mul(y,y),U=e.mul(E,y),w=e.cmov(b,w,B),E=e.cmov(U,E,B)}return{isValid:S,value:w}};if(e.ORDER%uo===en){let p=(e.ORDER-en)/uo,m=e.sqrt(e.neg(
t));h=(y,b)=>{let w=e.sqr(b),g=e.mul(y,b);w=e.mul(w,g);let E=e.pow(w,p);E=e.mul(E,g);let S=e.mul(E,m),O=e.mul(e.sqr(E),b),_=e.eql(O,y),U=e.cmov(S,E,_);return{isValid:_,
value:U}}}return h}function ho(e,t){tr(e);let{A:n,B:r,Z:o}=t;if(!e.isValid(n)||!e.isValid(r)||!e.isValid(o))throw new Error("mapToCurveSimpleSWU: invalid opts");
let s=ka(e,o);if(!e.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let c,a,f,l,u,d,h,p;c=e.sqr(i),c=e.mul(c,o),a=e.sqr(c),a=e.add(a,c),f=e.add(
a,e.ONE),f=e.mul(f,r),l=e.cmov(o,e.neg(a),!e.eql(a,e.ZERO)),l=e.mul(l,n),a=e.sqr(f),d=e.sqr(l),u=e.mul(d,n),a=e.add(a,u),a=e.mul(a,f),d=e.mul(d,l),u=e.mul(d,r),
a=e.add(a,u),h=e.mul(c,f);let{isValid:m,value:y}=s(a,d);p=e.mul(c,i),p=e.mul(p,y),h=e.cmov(h,f,m),p=e.cmov(p,y,m);let b=e.isOdd(i)===e.isOdd(p);p=e.cmov(e.neg(p),
p,b);let w=It(e,[l],!0)[0];return h=e.mul(h,w),{x:h,y:p}}}function Ia(e,t){return{secretKey:t.BYTES,publicKey:1+e.BYTES,publicKeyUncompressed:1+2*e.BYTES,publicKeyHasPrefix:!0,
signature:2*t.BYTES}}function po(e){let{CURVE:t,curveOpts:n}=Na(e),r=Ta(t,n);return Ra(e,r)}function Na(e){let t={a:e.a,b:e.b,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},n=e.Fp,r=e.allowedPrivateKeyLengths?
Array.from(new Set(e.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=Et(t.n,{BITS:e.nBitLength,allowedLengths:r,modFromBytes:e.wrapPrivateKey}),s={Fp:n,
Fn:o,allowInfinityPoint:e.allowInfinityPoint,endo:e.endo,isTorsionFree:e.isTorsionFree,clearCofactor:e.clearCofactor,fromBytes:e.fromBytes,toBytes:e.toBytes};return{
CURVE:t,curveOpts:s}}function Ua(e,t,n){function r(o){let s=e.sqr(o),i=e.mul(s,o);return e.add(e.add(i,e.mul(o,t)),n)}return r}function Ra(e,t){let{Fp:n,Fn:r}=t;function o(i){return Qr(
i,Bt,r.ORDER)}let s=Ua(n,e.a,e.b);return Object.assign({},{CURVE:e,Point:t,ProjectivePoint:t,normPrivateKeyToScalar:i=>vn(r,i),weierstrassEquation:s,isWithinCurveOrder:o})}var La=BigInt(0),rr=BigInt(1),li=BigInt(2),nn=BigInt(3);function Ca(e){let t=[];for(;e>rr;e>>=rr)(e&rr)===La?t.unshift(0):(e&nn)===nn?(t.unshift(-1),e+=rr):t.unshift(
1);return t}function mo(e){if(!Array.isArray(e)||e.length===0)throw new Error("expected non-empty array")}function Da(e,t,n,r){let{Fp2:o,Fp12:s}=e,{twistType:i,
ateLoopSize:c,xNegative:a,postPrecompute:f}=r,l;if(i==="multiplicative")l=(g,E,S,O,_,U)=>s.mul014(O,g,o.mul(E,_),o.mul(S,U));else if(i==="divisive")l=(g,E,S,O,_,U)=>s.
mul034(O,o.mul(S,U),o.mul(E,_),g);else throw new Error("bls: unknown twist type");let u=o.div(o.ONE,o.mul(o.ONE,li));function d(g,E,S,O){let _=o.sqr(S),U=o.sqr(
O),B=o.mulByB(o.mul(U,nn)),T=o.mul(B,nn),L=o.sub(o.sub(o.sqr(o.add(S,O)),U),_),I=o.sub(B,_),x=o.mul(o.sqr(E),nn),v=o.neg(L);return g.push([I,x,v]),E=o.mul(o.mul(
o.mul(o.sub(_,T),E),S),u),S=o.sub(o.sqr(o.mul(o.add(_,T),u)),o.mul(o.sqr(B),nn)),O=o.mul(_,L),{Rx:E,Ry:S,Rz:O}}function h(g,E,S,O,_,U){let B=o.sub(S,o.mul(U,O)),
T=o.sub(E,o.mul(_,O)),L=o.sub(o.mul(B,_),o.mul(T,U)),I=o.neg(B),x=T;g.push([L,I,x]);let v=o.sqr(T),N=o.mul(v,T),q=o.mul(v,E),z=o.add(o.sub(N,o.mul(q,li)),o.mul(
o.sqr(B),O));return E=o.mul(T,z),S=o.sub(o.mul(o.sub(q,z),B),o.mul(N,S)),O=o.mul(O,N),{Rx:E,Ry:S,Rz:O}}let p=Ca(c),m=xe(g=>{let E=g,{x:S,y:O}=E.toAffine(),_=S,U=O,
B=o.neg(O),T=_,L=U,I=o.ONE,x=[];for(let v of p){let N=[];({Rx:T,Ry:L,Rz:I}=d(N,T,L,I)),v&&({Rx:T,Ry:L,Rz:I}=h(N,T,L,I,_,v===-1?B:U)),x.push(N)}if(f){let v=x[x.length-
1];f(T,L,I,_,U,h.bind(null,v))}return x});function y(g,E=!1){let S=s.ONE;if(g.length){let O=g[0][0].length;for(let _=0;_<O;_++){S=s.sqr(S);for(let[U,B,T]of g)for(let[
L,I,x]of U[_])S=l(L,I,x,S,B,T)}}return a&&(S=s.conjugate(S)),E?s.finalExponentiate(S):S}function b(g,E=!0){let S=[];Nt(t,g.map(({g1:O})=>O)),Nt(n,g.map(({g2:O})=>O));
for(let{g1:O,g2:_}of g){if(O.is0()||_.is0())throw new Error("pairing is not available for ZERO point");O.assertValidity(),_.assertValidity();let U=O.toAffine();
S.push([m(_),U.x,U.y])}return y(S,E)}function w(g,E,S=!0){return b([{g1:g,g2:E}],S)}return{Fp12:s,millerLoopBatch:y,pairing:w,pairingBatch:b,calcPairingPrecomputes:m}}
function ui(e,t,n,r,o){let{Fp12:s,pairingBatch:i}=e;function c(u){return u instanceof t.Point?u:t.Point.fromHex(u)}function a(u){return u instanceof n.Point?u:n.
Point.fromHex(u)}function f(u){if(!(u instanceof n.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return u}let l=o?(u,d)=>({g1:d,
g2:u}):(u,d)=>({g1:u,g2:d});return{getPublicKey(u){let d=vn(t.Point.Fn,u);return t.Point.BASE.multiply(d)},sign(u,d,h){if(h!=null)throw new Error("sign() expect\
s 2 arguments");let p=vn(t.Point.Fn,d);return f(u).assertValidity(),u.multiply(p)},verify(u,d,h,p){if(p!=null)throw new Error("verify() expects 3 arguments");u=
a(u),h=c(h);let m=h.negate(),y=t.Point.BASE,b=f(d),w=u,g=i([l(m,b),l(y,w)]);return s.eql(g,s.ONE)},verifyBatch(u,d,h){if(mo(d),h.length!==d.length)throw new Error(
"amount of public keys and messages should be equal");let p=a(u),m=d,y=h.map(c),b=new Map;for(let E=0;E<y.length;E++){let S=y[E],O=m[E],_=b.get(O);_===void 0&&(_=
[],b.set(O,_)),_.push(S)}let w=[],g=t.Point.BASE;try{for(let[E,S]of b){let O=S.reduce((_,U)=>_.add(U));w.push(l(O,E))}return w.push(l(g.negate(),p)),s.eql(i(w),
s.ONE)}catch{return!1}},aggregatePublicKeys(u){mo(u),u=u.map(h=>c(h));let d=u.reduce((h,p)=>h.add(p),t.Point.ZERO);return d.assertValidity(),d},aggregateSignatures(u){
mo(u),u=u.map(h=>a(h));let d=u.reduce((h,p)=>h.add(p),n.Point.ZERO);return d.assertValidity(),d},hash(u,d){tt(u);let h=d?{DST:d}:void 0;return n.hashToCurve(u,h)},
Signature:r}}function di(e){let{Fp:t,Fr:n,Fp2:r,Fp6:o,Fp12:s}=e.fields,i=po(e.G1),c=Object.assign(i,lo(i.Point,e.G1.mapToCurve,{...e.htfDefaults,...e.G1.htfDefaults})),
a=po(e.G2),f=Object.assign(a,lo(a.Point,e.G2.mapToCurve,{...e.htfDefaults,...e.G2.htfDefaults})),l=Da(e.fields,c.Point,f.Point,{...e.params,postPrecompute:e.postPrecompute}),
{millerLoopBatch:u,pairing:d,pairingBatch:h,calcPairingPrecomputes:p}=l,m=ui(l,c,f,e.G2.Signature,!1),y=ui(l,f,c,e.G1.ShortSignature,!0),b=e.randomBytes||me,w=()=>{
let k=er(n.ORDER);return oo(b(k),n.ORDER)},g={randomSecretKey:w,randomPrivateKey:w,calcPairingPrecomputes:p},{ShortSignature:E}=e.G1,{Signature:S}=e.G2;function O(k,R){
return k instanceof c.Point?k:y.hash(J("point",k),R?.DST)}function _(k,R){return k instanceof f.Point?k:m.hash(J("point",k),R?.DST)}function U(k){return m.getPublicKey(
k).toBytes(!0)}function B(k){return y.getPublicKey(k).toBytes(!0)}function T(k,R,C){let P=_(k,C),$=m.sign(P,R);return k instanceof f.Point?$:S.toBytes($)}function L(k,R,C){
let P=O(k,C),$=y.sign(P,R);return k instanceof c.Point?$:E.toBytes($)}function I(k,R,C,P){let $=_(R,P);return m.verify(k,$,C)}function x(k,R,C,P){let $=O(R,P);return y.
verify(k,$,C)}function v(k){let R=m.aggregatePublicKeys(k);return k[0]instanceof c.Point?R:R.toBytes(!0)}function N(k){let R=m.aggregateSignatures(k);return k[0]instanceof
f.Point?R:S.toBytes(R)}function q(k){let R=y.aggregateSignatures(k);return k[0]instanceof c.Point?R:E.toBytes(R)}function z(k,R,C,P){let $=R.map(ft=>_(ft,P));return m.
verifyBatch(k,$,C)}return c.Point.BASE.precompute(4),{longSignatures:m,shortSignatures:y,millerLoopBatch:u,pairing:d,pairingBatch:h,verifyBatch:z,fields:{Fr:n,Fp:t,
Fp2:r,Fp6:o,Fp12:s},params:{ateLoopSize:e.params.ateLoopSize,twistType:e.params.twistType,r:e.params.r,G1b:e.G1.b,G2b:e.G2.b},utils:g,getPublicKey:U,getPublicKeyForShortSignatures:B,
sign:T,signShortSignature:L,verify:I,verifyShortSignature:x,aggregatePublicKeys:v,aggregateSignatures:N,aggregateShortSignatures:q,G1:c,G2:f,Signature:S,ShortSignature:E}}var hi=BigInt(0),ae=BigInt(1),vt=BigInt(2),pi=BigInt(3);function wo(e,t,n,r,o=1,s){let i=BigInt(s===void 0?r:s),c=n**BigInt(r),a=[];for(let f=0;f<o;f++){let l=BigInt(
f+1),u=[];for(let d=0,h=ae;d<r;d++){let p=(l*h-l)/i%c;u.push(e.pow(t,p)),h*=n}a.push(u)}return a}function bi(e,t,n){let r=t.pow(n,(e.ORDER-ae)/pi),o=t.pow(n,(e.
ORDER-ae)/vt);function s(d,h){let p=t.mul(t.frobeniusMap(d,1),r),m=t.mul(t.frobeniusMap(h,1),o);return[p,m]}let i=t.pow(n,(e.ORDER**vt-ae)/pi),c=t.pow(n,(e.ORDER**
vt-ae)/vt);if(!t.eql(c,t.neg(t.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function a(d,h){return[t.mul(d,i),t.neg(h)]}let f=d=>(h,p)=>{let m=p.toAffine(),
y=d(m.x,m.y);return h.fromAffine({x:y[0],y:y[1]})},l=f(s),u=f(a);return{psi:s,psi2:a,G2psi:l,G2psi2:u,PSI_X:r,PSI_Y:o,PSI2_X:i,PSI2_Y:c}}var mi=(e,t)=>{if(t.length!==
2)throw new Error("invalid tuple");let n=t.map(r=>e.create(r));return{c0:n[0],c1:n[1]}},bo=class{constructor(t,n={}){this.MASK=ae;let r=t.ORDER,o=r*r;this.Fp=t,
this.ORDER=o,this.BITS=re(o),this.BYTES=Math.ceil(re(o)/8),this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,c1:t.ZERO},this.Fp_NONRESIDUE=t.create(
n.NONRESIDUE||BigInt(-1)),this.Fp_div2=t.div(t.ONE,vt),this.NONRESIDUE=mi(t,n.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=wo(t,this.Fp_NONRESIDUE,t.ORDER,2)[0],
this.mulByB=n.Fp2mulByB,Object.seal(this)}fromBigTuple(t){return mi(this.Fp,t)}create(t){return t}isValid({c0:t,c1:n}){function r(o,s){return typeof o=="bigint"&&
hi<=o&&o<s}return r(t,this.ORDER)&&r(n,this.ORDER)}is0({c0:t,c1:n}){return this.Fp.is0(t)&&this.Fp.is0(n)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}eql({
c0:t,c1:n},{c0:r,c1:o}){return this.Fp.eql(t,r)&&this.Fp.eql(n,o)}neg({c0:t,c1:n}){return{c0:this.Fp.neg(t),c1:this.Fp.neg(n)}}pow(t,n){return xn(this,t,n)}invertBatch(t){
return It(this,t)}add(t,n){let{c0:r,c1:o}=t,{c0:s,c1:i}=n;return{c0:this.Fp.add(r,s),c1:this.Fp.add(o,i)}}sub({c0:t,c1:n},{c0:r,c1:o}){return{c0:this.Fp.sub(t,r),
c1:this.Fp.sub(n,o)}}mul({c0:t,c1:n},r){let{Fp:o}=this;if(typeof r=="bigint")return{c0:o.mul(t,r),c1:o.mul(n,r)};let{c0:s,c1:i}=r,c=o.mul(t,s),a=o.mul(n,i),f=o.
sub(c,a),l=o.sub(o.mul(o.add(t,n),o.add(s,i)),o.add(c,a));return{c0:f,c1:l}}sqr({c0:t,c1:n}){let{Fp:r}=this,o=r.add(t,n),s=r.sub(t,n),i=r.add(t,t);return{c0:r.mul(
o,s),c1:r.mul(i,n)}}addN(t,n){return this.add(t,n)}subN(t,n){return this.sub(t,n)}mulN(t,n){return this.mul(t,n)}sqrN(t){return this.sqr(t)}div(t,n){let{Fp:r}=this;
return this.mul(t,typeof n=="bigint"?r.inv(r.create(n)):this.inv(n))}inv({c0:t,c1:n}){let{Fp:r}=this,o=r.inv(r.create(t*t+n*n));return{c0:r.mul(o,r.create(t)),c1:r.
mul(o,r.create(-n))}}sqrt(t){let{Fp:n}=this,r=this,{c0:o,c1:s}=t;if(n.is0(s))return wn(n,o)===1?r.create({c0:n.sqrt(o),c1:n.ZERO}):r.create({c0:n.ZERO,c1:n.sqrt(
n.div(o,this.Fp_NONRESIDUE))});let i=n.sqrt(n.sub(n.sqr(o),n.mul(n.sqr(s),this.Fp_NONRESIDUE))),c=n.mul(n.add(i,o),this.Fp_div2);wn(n,c)===-1&&(c=n.sub(c,i));let f=n.
sqrt(c),l=r.create({c0:f,c1:n.div(n.mul(s,this.Fp_div2),f)});if(!r.eql(r.sqr(l),t))throw new Error("Cannot find square root");let u=l,d=r.neg(u),{re:h,im:p}=r.reim(
u),{re:m,im:y}=r.reim(d);return p>y||p===y&&h>m?u:d}isOdd(t){let{re:n,im:r}=this.reim(t),o=n%vt,s=n===hi,i=r%vt;return BigInt(o||s&&i)==ae}fromBytes(t){let{Fp:n}=this;
if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:n.fromBytes(t.subarray(0,n.BYTES)),c1:n.fromBytes(t.subarray(n.BYTES))}}toBytes({
c0:t,c1:n}){return Y(this.Fp.toBytes(t),this.Fp.toBytes(n))}cmov({c0:t,c1:n},{c0:r,c1:o},s){return{c0:this.Fp.cmov(t,r,s),c1:this.Fp.cmov(n,o,s)}}reim({c0:t,c1:n}){
return{re:t,im:n}}Fp4Square(t,n){let r=this,o=r.sqr(t),s=r.sqr(n);return{first:r.add(r.mulByNonresidue(s),o),second:r.sub(r.sub(r.sqr(r.add(t,n)),o),s)}}mulByNonresidue({
c0:t,c1:n}){return this.mul({c0:t,c1:n},this.NONRESIDUE)}frobeniusMap({c0:t,c1:n},r){return{c0:t,c1:this.Fp.mul(n,this.FROBENIUS_COEFFICIENTS[r%2])}}},go=class{constructor(t){
this.MASK=ae,this.Fp2=t,this.ORDER=t.ORDER,this.BITS=3*t.BITS,this.BYTES=3*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO,c2:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO,c2:t.ZERO};let{Fp:n}=t,r=wo(t,t.NONRESIDUE,n.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=r[0],this.FROBENIUS_COEFFICIENTS_2=r[1],Object.seal(this)}add({
c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{c0:c.add(t,o),c1:c.add(n,s),c2:c.add(r,i)}}sub({c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{
c0:c.sub(t,o),c1:c.sub(n,s),c2:c.sub(r,i)}}mul({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(t,o),c1:s.mul(n,o),c2:s.mul(r,o)};let{c0:i,
c1:c,c2:a}=o,f=s.mul(t,i),l=s.mul(n,c),u=s.mul(r,a);return{c0:s.add(f,s.mulByNonresidue(s.sub(s.mul(s.add(n,r),s.add(c,a)),s.add(l,u)))),c1:s.add(s.sub(s.mul(s.
add(t,n),s.add(i,c)),s.add(f,l)),s.mulByNonresidue(u)),c2:s.sub(s.add(l,s.mul(s.add(t,r),s.add(i,a))),s.add(f,u))}}sqr({c0:t,c1:n,c2:r}){let{Fp2:o}=this,s=o.sqr(
t),i=o.mul(o.mul(t,n),vt),c=o.mul(o.mul(n,r),vt),a=o.sqr(r);return{c0:o.add(o.mulByNonresidue(c),s),c1:o.add(o.mulByNonresidue(a),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(t,n),r))),c),s),a)}}addN(t,n){return this.add(t,n)}subN(t,n){return this.sub(t,n)}mulN(t,n){return this.mul(t,n)}sqrN(t){return this.sqr(t)}create(t){
return t}isValid({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return o.isValid(t)&&o.isValid(n)&&o.isValid(r)}is0({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return o.is0(t)&&o.is0(
n)&&o.is0(r)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}neg({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return{c0:o.neg(t),c1:o.neg(n),c2:o.neg(r)}}eql({c0:t,c1:n,
c2:r},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return c.eql(t,o)&&c.eql(n,s)&&c.eql(r,i)}sqrt(t){return Xe()}div(t,n){let{Fp2:r}=this,{Fp:o}=r;return this.mul(t,typeof n==
"bigint"?o.inv(o.create(n)):this.inv(n))}pow(t,n){return xn(this,t,n)}invertBatch(t){return It(this,t)}inv({c0:t,c1:n,c2:r}){let{Fp2:o}=this,s=o.sub(o.sqr(t),o.
mulByNonresidue(o.mul(r,n))),i=o.sub(o.mulByNonresidue(o.sqr(r)),o.mul(t,n)),c=o.sub(o.sqr(n),o.mul(t,r)),a=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(r,i),o.mul(
n,c))),o.mul(t,s)));return{c0:o.mul(a,s),c1:o.mul(a,i),c2:o.mul(a,c)}}fromBytes(t){let{Fp2:n}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+t.length);let r=n.BYTES;return{c0:n.fromBytes(t.subarray(0,r)),c1:n.fromBytes(t.subarray(r,r*2)),c2:n.fromBytes(t.subarray(2*r))}}toBytes({c0:t,c1:n,c2:r}){
let{Fp2:o}=this;return Y(o.toBytes(t),o.toBytes(n),o.toBytes(r))}cmov({c0:t,c1:n,c2:r},{c0:o,c1:s,c2:i},c){let{Fp2:a}=this;return{c0:a.cmov(t,o,c),c1:a.cmov(n,s,
c),c2:a.cmov(r,i,c)}}fromBigSix(t){let{Fp2:n}=this;if(!Array.isArray(t)||t.length!==6)throw new Error("invalid Fp6 usage");return{c0:n.fromBigTuple(t.slice(0,2)),
c1:n.fromBigTuple(t.slice(2,4)),c2:n.fromBigTuple(t.slice(4,6))}}frobeniusMap({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(t,o),c1:s.mul(s.frobeniusMap(
n,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(r,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;return{c0:s.
mul(t,o),c1:s.mul(n,o),c2:s.mul(r,o)}}mulByNonresidue({c0:t,c1:n,c2:r}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(r),c1:t,c2:n}}mul1({c0:t,c1:n,c2:r},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(r,o)),c1:s.mul(t,o),c2:s.mul(n,o)}}mul01({c0:t,c1:n,c2:r},o,s){let{Fp2:i}=this,c=i.mul(t,o),a=i.mul(n,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(n,r),s),a)),c),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(t,n)),c),a),c2:i.add(i.sub(i.mul(i.add(t,r),o),c),a)}}},yo=class{constructor(t,n){this.MASK=
ae;let{Fp2:r}=t,{Fp:o}=r;this.Fp6=t,this.ORDER=r.ORDER,this.BITS=2*t.BITS,this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO},this.FROBENIUS_COEFFICIENTS=wo(r,r.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=n.X_LEN,this.finalExponentiate=n.Fp12finalExponentiate}create(t){return t}isValid({
c0:t,c1:n}){let{Fp6:r}=this;return r.isValid(t)&&r.isValid(n)}is0({c0:t,c1:n}){let{Fp6:r}=this;return r.is0(t)&&r.is0(n)}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}neg({c0:t,c1:n}){let{Fp6:r}=this;return{c0:r.neg(t),c1:r.neg(n)}}eql({c0:t,c1:n},{c0:r,c1:o}){let{Fp6:s}=this;return s.eql(t,r)&&s.eql(n,o)}sqrt(t){Xe()}inv({
c0:t,c1:n}){let{Fp6:r}=this,o=r.inv(r.sub(r.sqr(t),r.mulByNonresidue(r.sqr(n))));return{c0:r.mul(t,o),c1:r.neg(r.mul(n,o))}}div(t,n){let{Fp6:r}=this,{Fp2:o}=r,{
Fp:s}=o;return this.mul(t,typeof n=="bigint"?s.inv(s.create(n)):this.inv(n))}pow(t,n){return xn(this,t,n)}invertBatch(t){return It(this,t)}add({c0:t,c1:n},{c0:r,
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
c2:l}=n,{first:u,second:d}=o.Fp4Square(s,f),{first:h,second:p}=o.Fp4Square(a,c),{first:m,second:y}=o.Fp4Square(i,l),b=o.mulByNonresidue(y);return{c0:r.create({c0:o.
add(o.mul(o.sub(u,s),vt),u),c1:o.add(o.mul(o.sub(h,i),vt),h),c2:o.add(o.mul(o.sub(m,c),vt),m)}),c1:r.create({c0:o.add(o.mul(o.add(b,a),vt),b),c1:o.add(o.mul(o.add(
d,f),vt),d),c2:o.add(o.mul(o.add(p,l),vt),p)})}}_cyclotomicExp(t,n){let r=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)r=this._cyclotomicSquare(r),Ds(n,o)&&(r=this.
mul(r,t));return r}};function gi(e){let t=Et(e.ORDER),n=new bo(t,e),r=new go(n),o=new yo(r,e);return{Fp:t,Fp2:n,Fp6:r,Fp12:o}}var bt=BigInt(0),or=BigInt(1),Ut=BigInt(2),sr=BigInt(3),Sn=BigInt(4),Ae=BigInt("0xd201000000010000"),qa=re(Ae),Ge={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:bt,b:Sn,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},Ma=Et(Ge.n,{modFromBytes:!0,isLE:!0}),{Fp:D,Fp2:V,Fp6:Ha,
Fp12:j}=gi({ORDER:Ge.p,X_LEN:qa,FP2_NONRESIDUE:[or,or],Fp2mulByB:({c0:e,c1:t})=>{let n=D.mul(e,Sn),r=D.mul(t,Sn);return{c0:D.sub(n,r),c1:D.add(n,r)}},Fp12finalExponentiate:e=>{
let t=Ae,n=j.div(j.frobeniusMap(e,6),e),r=j.mul(j.frobeniusMap(n,2),n),o=j.conjugate(j._cyclotomicExp(r,t)),s=j.mul(j.conjugate(j._cyclotomicSquare(r)),o),i=j.conjugate(
j._cyclotomicExp(s,t)),c=j.conjugate(j._cyclotomicExp(i,t)),a=j.mul(j.conjugate(j._cyclotomicExp(c,t)),j._cyclotomicSquare(o)),f=j.conjugate(j._cyclotomicExp(a,
t)),l=j.frobeniusMap(j.mul(o,c),2),u=j.frobeniusMap(j.mul(i,r),3),d=j.frobeniusMap(j.mul(a,j.conjugate(r)),1),h=j.mul(j.mul(f,j.conjugate(s)),r);return j.mul(j.
mul(j.mul(l,u),d),h)}}),{G2psi:yi,G2psi2:Pa}=bi(D,V,V.div(V.ONE,V.NONRESIDUE)),xo=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",encodeDST:"BL\
S_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:D.ORDER,m:2,k:128,expand:"xmd",hash:gn}),vo={p:V.ORDER,n:Ge.n,h:BigInt("0x5d543a95414e7f1091d50792876a202cd91de4547\
085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:V.ZERO,b:V.fromBigTuple([Sn,Sn]),Gx:V.fromBigTuple([BigInt("0x024aa2b\
2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc\
7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:V.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e1935486\
08b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},ir=An(D.toBytes(bt),{infinity:!0,compressed:!0});
function cr(e){e=e.slice();let t=e[0]&224,n=!!(t>>7&1),r=!!(t>>6&1),o=!!(t>>5&1);return e[0]&=31,{compressed:n,infinity:r,sort:o,value:e}}function An(e,t){if(e[0]&
224)throw new Error("setMask: non-empty mask");return t.compressed&&(e[0]|=128),t.infinity&&(e[0]|=64),t.sort&&(e[0]|=32),e}function $a(e,t,n){let{BYTES:r,ORDER:o}=D,
s=t.is0(),{x:i,y:c}=t.toAffine();if(n){if(s)return ir.slice();let a=!!(c*Ut/o);return An(et(i,r),{compressed:!0,sort:a})}else return s?Y(Uint8Array.of(64),new Uint8Array(
2*r-1)):Y(et(i,r),et(c,r))}function Eo(e){e.assertValidity();let{BYTES:t,ORDER:n}=D,{x:r,y:o}=e.toAffine();if(e.is0())return ir.slice();let s=!!(o*Ut/n);return An(
et(r,t),{compressed:!0,sort:s})}function Za(e){let{compressed:t,infinity:n,sort:r,value:o}=cr(e),{BYTES:s,ORDER:i}=D;if(o.length===48&&t){let c=pt(o),a=D.create(
c&Ht(D.BITS));if(n){if(a!==bt)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:bt,y:bt}}let f=D.add(D.pow(a,sr),D.create(Ge.
b)),l=D.sqrt(f);if(!l)throw new Error("invalid G1 point: compressed point");return l*Ut/i!==BigInt(r)&&(l=D.neg(l)),{x:D.create(a),y:D.create(l)}}else if(o.length===
96&&!t){let c=pt(o.subarray(0,s)),a=pt(o.subarray(s));if(n){if(c!==bt||a!==bt)throw new Error("G1: non-empty point at infinity");return Gt.G1.Point.ZERO.toAffine()}
return{x:D.create(c),y:D.create(a)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function wi(e){let{infinity:t,sort:n,value:r}=cr(J("signature\
Hex",e,48)),o=D.ORDER,s=Gt.G1.Point,i=pt(r);if(t)return s.ZERO;let c=D.create(i&Ht(D.BITS)),a=D.add(D.pow(c,sr),D.create(Ge.b)),f=D.sqrt(a);if(!f)throw new Error(
"invalid G1 point: compressed");let l=BigInt(n);f*Ut/o!==l&&(f=D.neg(f));let u=s.fromAffine({x:c,y:f});return u.assertValidity(),u}function Ga(e,t,n){let{BYTES:r,
ORDER:o}=D,s=t.is0(),{x:i,y:c}=t.toAffine();if(n){if(s)return Y(ir,et(bt,r));let a=!!(c.c1===bt?c.c0*Ut/o:c.c1*Ut/o);return Y(An(et(i.c1,r),{compressed:!0,sort:a}),
et(i.c0,r))}else{if(s)return Y(Uint8Array.of(64),new Uint8Array(4*r-1));let{re:a,im:f}=V.reim(i),{re:l,im:u}=V.reim(c);return Y(et(f,r),et(a,r),et(u,r),et(l,r))}}
function Bo(e){e.assertValidity();let{BYTES:t}=D;if(e.is0())return Y(ir,et(bt,t));let{x:n,y:r}=e.toAffine(),{re:o,im:s}=V.reim(n),{re:i,im:c}=V.reim(r),f=!!((c>
bt?c*Ut:i*Ut)/D.ORDER&or),l=o;return Y(An(et(s,t),{sort:f,compressed:!0}),et(l,t))}function Fa(e){let{BYTES:t,ORDER:n}=D,{compressed:r,infinity:o,sort:s,value:i}=cr(
e);if(!r&&!o&&s||!r&&o&&s||s&&o&&r)throw new Error("invalid encoding flag: "+(e[0]&224));let c=(a,f,l)=>pt(a.slice(f,l));if(i.length===96&&r){if(o){if(i.reduce(
(p,m)=>p!==0?m+1:m,0)>0)throw new Error("invalid G2 point: compressed");return{x:V.ZERO,y:V.ZERO}}let a=c(i,0,t),f=c(i,t,2*t),l=V.create({c0:D.create(f),c1:D.create(
a)}),u=V.add(V.pow(l,sr),vo.b),d=V.sqrt(u),h=d.c1===bt?d.c0*Ut/n:d.c1*Ut/n?or:bt;return d=s&&h>0?d:V.neg(d),{x:l,y:d}}else if(i.length===192&&!r){if(o){if(i.reduce(
(d,h)=>d!==0?h+1:h,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:V.ZERO,y:V.ZERO}}let a=c(i,0*t,1*t),f=c(i,1*t,2*t),l=c(i,2*t,3*t),u=c(i,3*t,4*
t);return{x:V.fromBigTuple([f,a]),y:V.fromBigTuple([u,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function xi(e){let{ORDER:t}=D,{infinity:n,
sort:r,value:o}=cr(J("signatureHex",e)),s=Gt.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature length, expected 96/192 bytes");
let c=pt(o.slice(0,i)),a=pt(o.slice(i));if(n)return s.ZERO;let f=D.create(c&Ht(D.BITS)),l=D.create(a),u=V.create({c0:l,c1:f}),d=V.add(V.pow(u,sr),vo.b),h=V.sqrt(
d);if(!h)throw new Error("Failed to find a square root");let{re:p,im:m}=V.reim(h),y=BigInt(r),b=m>bt&&m*Ut/t!==y,w=m===bt&&p*Ut/t!==y;(b||w)&&(h=V.neg(h));let g=s.
fromAffine({x:u,y:h});return g.assertValidity(),g}var Gt=di({fields:{Fp:D,Fp2:V,Fp6:Ha,Fp12:j,Fr:Ma},G1:{...Ge,Fp:D,htfDefaults:{...xo,m:1,DST:"BLS_SIG_BLS12381\
G1_XMD:SHA-256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(e,t)=>{let n=BigInt("0x5f19672fdf76ce51ba69c6076a0f77eaddb3a93be6f89688de17\
d813620a00022e01fffffffefffe"),r=new e(D.mul(t.X,n),t.Y,t.Z);return t.multiplyUnsafe(Ae).negate().multiplyUnsafe(Ae).equals(r)},clearCofactor:(e,t)=>t.multiplyUnsafe(
Ae).add(t),mapToCurve:Ya,fromBytes:Za,toBytes:$a,ShortSignature:{fromBytes(e){return tt(e),wi(e)},fromHex(e){return wi(e)},toBytes(e){return Eo(e)},toRawBytes(e){
return Eo(e)},toHex(e){return Z(Eo(e))}}},G2:{...vo,Fp:V,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f178731db956d82bf015\
d1212b02ec0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...xo},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:Xa,isTorsionFree:(e,t)=>t.
multiplyUnsafe(Ae).negate().equals(yi(e,t)),clearCofactor:(e,t)=>{let n=Ae,r=t.multiplyUnsafe(n).negate(),o=yi(e,t),s=t.double();return s=Pa(e,s),s=s.subtract(o),
o=r.add(o),o=o.multiplyUnsafe(n).negate(),s=s.add(o),s=s.subtract(r),s.subtract(t)},fromBytes:Fa,toBytes:Ga,Signature:{fromBytes(e){return tt(e),xi(e)},fromHex(e){
return xi(e)},toBytes(e){return Bo(e)},toRawBytes(e){return Bo(e)},toHex(e){return Z(Bo(e))}}},params:{ateLoopSize:Ae,r:Ge.n,xNegative:!0,twistType:"multiplicat\
ive"},htfDefaults:xo,hash:gn}),za=fo(V,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6","0x5c759507e8e333e\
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
feb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(e=>e.map(t=>V.fromBigTuple(t.map(BigInt))))),Va=fo(D,[["0x11a05f2b1e833340b809101dd99815856b303e88a2d7005ff2627\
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
000000000000000000000000000001"]].map(e=>e.map(t=>BigInt(t)))),Ka=ho(D,{A:D.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac98936\
f8da0e0f97f5cf428082d584c1d")),B:D.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98e172be0")),Z:D.create(
BigInt(11))}),ja=ho(V,{A:V.create({c0:D.create(bt),c1:D.create(BigInt(240))}),B:V.create({c0:D.create(BigInt(1012)),c1:D.create(BigInt(1012))}),Z:V.create({c0:D.
create(BigInt(-2)),c1:D.create(BigInt(-1))})});function Ya(e){let{x:t,y:n}=Ka(D.create(e[0]));return Va(t,n)}function Xa(e){let{x:t,y:n}=ja(V.fromBigTuple(e));return za(
t,n)}var{G1:Bi,G2:vi,fields:{Fp12:Ei,Fr:Si}}=Gt,Wa="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",Qa=48;function Ai(e,t){try{let n=e.fromBytes(t);return n.assertValidity(),
!n.is0()&&G(n.toBytes(!0),t)?n:null}catch{return null}}var So=e=>Ai(Bi.Point,e),Ao=e=>Ai(vi.Point,e),ar=e=>Bi.hashToCurve(e,{DST:Wa}),_o=({c0:e,c1:t})=>M(...[t,
e].flatMap(n=>[n.c2,n.c1,n.c0]).flatMap(n=>[n.c1,n.c0]).map(n=>et(n,Qa))),fr=()=>pt(me(64))%(Si.ORDER-1n)+1n;function To(e,t){let n=fr();return e.multiply(n).add(
e.multiply(Si.sub(t,n)))}var rn=class e{constructor(t,n){this.bytes=t,this.hex=Z(t),this.point=n}static from(t){let n=t&&Ao(t);return t&&n&&new e(t,n)}signed(t,n){
let r=So(n);return r!==null&&Ei.eql(Gt.pairingBatch([{g1:r.negate(),g2:vi.Point.BASE},{g1:ar(t),g2:this.point}]),Ei.ONE)}},_n=null;function st(e){if(!_n||_n.hex!==
e){let t=Pt(String(e).trim());if(_n=rn.from(t),!_n)throw new TypeError("this is not the key of a cluster"+(t?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return _n}var nt=class e{#t;constructor(t){A(typeof t=="object"&&t!==null&&!Array.isArray(t),"encoding","expected a JSON object"),this.#t=t}object(t){return new e(this.#t[t])}any(t){
return this.#t[t]??null}array(t){let n=this.#t[t]??[];return A(Array.isArray(n),"encoding",`${t} is not an array`),n}flag(t){return this.any(t)!==null&&this.boolean(
t)}boolean(t){let n=this.#t[t];return A(typeof n=="boolean","encoding",`${t} is neither true nor false`),n}integer(t){let n=this.#t[t]??0;return A(typeof n=="nu\
mber"&&Number.isSafeInteger(n)&&n>=0,"encoding",`${t} is not an integer from 0 to 2^53 - 1`),n}string(t){let n=this.#t[t]??"";return A(typeof n=="string","encod\
ing",`${t} is not a string`),n}base64(t){let n=He(this.string(t));return A(n,"encoding",`${t} is not base64`),n}hex(t,n){let r=(this.#t[t]??null)===null?new Uint8Array(
n??0):Pt(this.string(t));return A(r,"encoding",`${t} is not hexadecimal`),A(n===void 0||r.length===n,"encoding",`${t} does not have ${n} bytes`),r}};var Fe=$t(At({header:ve,certificate:ot,key:ot,members:mt}));function lr(e,t,n){let r=n&&rn.from(Pt(n.named));return!r||r.hex===t.hex||!r.signed(n.message,n.certificate)?
new it("key",e):Object.assign(new it("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function _i(e,t,n){t.forEach(
({header:s,key:i,members:c},a)=>{A(s.last&&G(s.next,F("abad/next/v1",i,c)),"key","a link's block does not name its key"),A(a===0||s.era>t[a-1].header.era,"key",
"the links are not in the order of their eras")});let r=[],o=e;for(let s of t.slice(t.findLastIndex(i=>G(i.key,e.bytes))+1)){if(!o.signed(Wn(s.header),s.certificate))
throw r.length===0?lr("the links do not begin with the trusted key",o,n):new it("key","a link is not signed by the key before it");r.push({era:s.header.era,key:o});
let i=rn.from(s.key);A(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:r}}function ur(e,t,n,r){let{key:o,earlier:s}=_i(e,t,n);if(n.named!==""&&n.named!==
o.hex)throw lr("the proof names a key that does not follow from the trusted one",o,n);return A(o.signed(n.message,n.certificate),"certificate",`the ${r} is not \
signed by this key`),{key:o,earlier:s}}function Oo(e,t){let n=st(e),r=new nt(t),o=r.string("key"),s=_i(n,se(Fe,r.base64("links"),"encoding"));return A(s.key.hex===
o,"key","the links do not lead to the named key"),{key:o}}var Tn=({topic:e,value:t})=>M("abad/attested/v1",F(e),F(t));function Ja(e,t){let n=st(e),r=new nt(t),o=r.string("name"),s=r.boolean("value"),i=r.object("proof"),
c=i.string("key"),a=i.hex("certificate"),f=M("abad/decided/v1",i.hex("cluster",32),Qt(i.integer("era")),F(o),Uint8Array.of(Number(s))),l=n.signed(f,a);if(!l&&c!==
""&&c!==n.hex)throw lr("the decision names another key",n,{named:c,message:f,certificate:a});return A(l,"certificate","the decision is not signed by this key"),
{name:o,value:s}}function tf(e,t){let n=st(e),r=new nt(t),o={topic:r.string("topic"),value:r.base64("value")};return A(n.signed(Tn(o),r.hex("certificate")),"cer\
tificate","the attestation is not signed by this key"),o}function ef(e,t){let n=st(e),r=new nt(t),o=r.integer("round"),s=r.hex("signature"),i=F(s);return A(r.string(
"randomness")===Z(i),"value","the randomness is not the hash of the signature"),A(n.signed(F(Qt(o)),s),"certificate","the round is not signed by this key"),{round:o,
randomness:i}}var _e=BigInt(0),at=BigInt(1),ko=BigInt(2),nf=BigInt(8);function rf(e,t,n,r){let o=e.sqr(n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));
return e.eql(i,c)}function of(e,t={}){let n=nr("edwards",e,t,t.FpFnLE),{Fp:r,Fn:o}=n,s=n.CURVE,{h:i}=s;oe(t,{},{uvRatio:"function"});let c=ko<<BigInt(o.BYTES*8)-
at,a=y=>r.create(y),f=t.uvRatio||((y,b)=>{try{return{isValid:!0,value:r.sqrt(r.div(y,b))}}catch{return{isValid:!1,value:_e}}});if(!rf(r,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(y,b,w=!1){let g=w?at:_e;return Vn("coordinate "+y,b,g,c),b}function u(y){if(!(y instanceof p))throw new Error("E\
xtendedPoint expected")}let d=xe((y,b)=>{let{X:w,Y:g,Z:E}=y,S=y.is0();b==null&&(b=S?nf:r.inv(E));let O=a(w*b),_=a(g*b),U=r.mul(E,b);if(S)return{x:_e,y:at};if(U!==
at)throw new Error("invZ was invalid");return{x:O,y:_}}),h=xe(y=>{let{a:b,d:w}=s;if(y.is0())throw new Error("bad point: ZERO");let{X:g,Y:E,Z:S,T:O}=y,_=a(g*g),U=a(
E*E),B=a(S*S),T=a(B*B),L=a(_*b),I=a(B*a(L+U)),x=a(T+a(w*a(_*U)));if(I!==x)throw new Error("bad point: equation left != right (1)");let v=a(g*E),N=a(S*O);if(v!==
N)throw new Error("bad point: equation left != right (2)");return!0});class p{constructor(b,w,g,E){this.X=l("x",b),this.Y=l("y",w),this.Z=l("z",g,!0),this.T=l("\
t",E),Object.freeze(this)}static CURVE(){return s}static fromAffine(b){if(b instanceof p)throw new Error("extended point not allowed");let{x:w,y:g}=b||{};return l(
"x",w),l("y",g),new p(w,g,at,a(w*g))}static fromBytes(b,w=!1){let g=r.BYTES,{a:E,d:S}=s;b=Wr(we(b,g,"point")),Me(w,"zip215");let O=Wr(b),_=b[g-1];O[g-1]=_&-129;
let U=wt(O),B=w?c:r.ORDER;Vn("point.y",U,_e,B);let T=a(U*U),L=a(T-at),I=a(S*T-E),{isValid:x,value:v}=f(L,I);if(!x)throw new Error("bad point: invalid y coordina\
te");let N=(v&at)===at,q=(_&128)!==0;if(!w&&v===_e&&q)throw new Error("bad point: x=0 and x_0=1");return q!==N&&(v=a(-v)),p.fromAffine({x:v,y:U})}static fromHex(b,w=!1){
return p.fromBytes(J("point",b),w)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(b=8,w=!0){return m.createCache(this,b),w||this.multiply(
ko),this}assertValidity(){h(this)}equals(b){u(b);let{X:w,Y:g,Z:E}=this,{X:S,Y:O,Z:_}=b,U=a(w*_),B=a(S*E),T=a(g*_),L=a(O*E);return U===B&&T===L}is0(){return this.
equals(p.ZERO)}negate(){return new p(a(-this.X),this.Y,this.Z,a(-this.T))}double(){let{a:b}=s,{X:w,Y:g,Z:E}=this,S=a(w*w),O=a(g*g),_=a(ko*a(E*E)),U=a(b*S),B=w+g,
T=a(a(B*B)-S-O),L=U+O,I=L-_,x=U-O,v=a(T*I),N=a(L*x),q=a(T*x),z=a(I*L);return new p(v,N,z,q)}add(b){u(b);let{a:w,d:g}=s,{X:E,Y:S,Z:O,T:_}=this,{X:U,Y:B,Z:T,T:L}=b,
I=a(E*U),x=a(S*B),v=a(_*g*L),N=a(O*T),q=a((E+S)*(U+B)-I-x),z=N-v,k=N+v,R=a(x-w*I),C=a(q*z),P=a(k*R),$=a(q*R),ft=a(z*k);return new p(C,P,ft,$)}subtract(b){return this.
add(b.negate())}multiply(b){if(!o.isValidNot0(b))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:w,f:g}=m.cached(this,b,E=>Nt(p,E));return Nt(
p,[w,g])[0]}multiplyUnsafe(b,w=p.ZERO){if(!o.isValid(b))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return b===_e?p.ZERO:this.is0()||b===at?this:
m.unsafe(this,b,g=>Nt(p,g),w)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return m.unsafe(this,s.n).is0()}toAffine(b){return d(this,b)}clearCofactor(){
return i===at?this:this.multiplyUnsafe(i)}toBytes(){let{x:b,y:w}=this.toAffine(),g=r.toBytes(w);return g[g.length-1]|=b&at?128:0,g}toHex(){return Z(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(b){
return Nt(p,b)}static msm(b,w){return tn(p,o,b,w)}_setWindowSize(b){this.precompute(b)}toRawBytes(){return this.toBytes()}}p.BASE=new p(s.Gx,s.Gy,at,a(s.Gx*s.Gy)),
p.ZERO=new p(_e,at,at,_e),p.Fp=r,p.Fn=o;let m=new Je(p,o.BITS);return p.BASE.precompute(8),p}var dr=class{constructor(t){this.ep=t}static fromBytes(t){Xe()}static fromHex(t){
Xe()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(t){return this.
ep.toAffine(t)}toHex(){return Z(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(t){return this.assertSame(t),
this.init(this.ep.add(t.ep))}subtract(t){return this.assertSame(t),this.init(this.ep.subtract(t.ep))}multiply(t){return this.init(this.ep.multiply(t))}multiplyUnsafe(t){
return this.init(this.ep.multiplyUnsafe(t))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(t,n){return this.
init(this.ep.precompute(t,n))}toRawBytes(){return this.toBytes()}};function sf(e,t,n={}){if(typeof t!="function")throw new Error('"hash" function param is requi\
red');oe(n,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:r}=n,{BASE:o,Fp:s,Fn:i}=e,
c=n.randomBytes||me,a=n.adjustScalarBytes||(B=>B),f=n.domain||((B,T,L)=>{if(Me(L,"phflag"),T.length||L)throw new Error("Contexts/pre-hash are not supported");return B});
function l(B){return i.create(wt(B))}function u(B){let T=g.secretKey;B=J("private key",B,T);let L=J("hashed private key",t(B),2*T),I=a(L.slice(0,T)),x=L.slice(T,
2*T),v=l(I);return{head:I,prefix:x,scalar:v}}function d(B){let{head:T,prefix:L,scalar:I}=u(B),x=o.multiply(I),v=x.toBytes();return{head:T,prefix:L,scalar:I,point:x,
pointBytes:v}}function h(B){return d(B).pointBytes}function p(B=Uint8Array.of(),...T){let L=Y(...T);return l(t(f(L,J("context",B),!!r)))}function m(B,T,L={}){B=
J("message",B),r&&(B=r(B));let{prefix:I,scalar:x,pointBytes:v}=d(T),N=p(L.context,I,B),q=o.multiply(N).toBytes(),z=p(L.context,q,v,B),k=i.create(N+z*x);if(!i.isValid(
k))throw new Error("sign failed: invalid s");let R=Y(q,i.toBytes(k));return we(R,g.signature,"result")}let y={zip215:!0};function b(B,T,L,I=y){let{context:x,zip215:v}=I,
N=g.signature;B=J("signature",B,N),T=J("message",T),L=J("publicKey",L,g.publicKey),v!==void 0&&Me(v,"zip215"),r&&(T=r(T));let q=N/2,z=B.subarray(0,q),k=wt(B.subarray(
q,N)),R,C,P;try{R=e.fromBytes(L,v),C=e.fromBytes(z,v),P=o.multiplyUnsafe(k)}catch{return!1}if(!v&&R.isSmallOrder())return!1;let $=p(x,C.toBytes(),R.toBytes(),T);
return C.add(R.multiplyUnsafe($)).subtract(P).clearCofactor().is0()}let w=s.BYTES,g={secretKey:w,publicKey:w,signature:2*w,seed:w};function E(B=c(g.seed)){return we(
B,g.seed,"seed")}function S(B){let T=U.randomSecretKey(B);return{secretKey:T,publicKey:h(T)}}function O(B){return Yt(B)&&B.length===i.BYTES}function _(B,T){try{
return!!e.fromBytes(B,T)}catch{return!1}}let U={getExtendedPublicKey:d,randomSecretKey:E,isValidSecretKey:O,isValidPublicKey:_,toMontgomery(B){let{y:T}=e.fromBytes(
B),L=g.publicKey,I=L===32;if(!I&&L!==57)throw new Error("only defined for 25519 and 448");let x=I?s.div(at+T,at-T):s.div(T-at,T+at);return s.toBytes(x)},toMontgomerySecret(B){
let T=g.secretKey;we(B,T);let L=t(B.subarray(0,T));return a(L).subarray(0,T)},randomPrivateKey:E,precompute(B=8,T=e.BASE){return T.precompute(B,!1)}};return Object.
freeze({keygen:S,getPublicKey:h,sign:m,verify:b,utils:U,Point:e,lengths:g})}function cf(e){let t={a:e.a,d:e.d,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},n=e.Fp,r=Et(
t.n,e.nBitLength,!0),o={Fp:n,Fn:r,uvRatio:e.uvRatio},s={randomBytes:e.randomBytes,adjustScalarBytes:e.adjustScalarBytes,domain:e.domain,prehash:e.prehash,mapToCurve:e.
mapToCurve};return{CURVE:t,curveOpts:o,hash:e.hash,eddsaOpts:s}}function af(e,t){let n=t.Point;return Object.assign({},t,{ExtendedPoint:n,CURVE:e,nBitLength:n.Fn.
BITS,nByteLength:n.Fn.BYTES})}function Ti(e){let{CURVE:t,curveOpts:n,hash:r,eddsaOpts:o}=cf(e),s=of(t,n),i=sf(s,r,o);return af(e,i)}var ff=BigInt(0),fe=BigInt(1),Oi=BigInt(2),N0=BigInt(3),lf=BigInt(5),uf=BigInt(8),on=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
On={p:on,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:uf,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function df(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),
s=on,c=e*e%s*e%s,a=Zt(c,Oi,s)*c%s,f=Zt(a,fe,s)*e%s,l=Zt(f,lf,s)*f%s,u=Zt(l,t,s)*l%s,d=Zt(u,n,s)*u%s,h=Zt(d,r,s)*d%s,p=Zt(h,o,s)*h%s,m=Zt(p,o,s)*h%s,y=Zt(m,t,s)*
l%s;return{pow_p_5_8:Zt(y,Oi,s)*e%s,b2:c}}function hf(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}var Io=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function Ro(e,t){let n=on,r=Q(t*t*t,n),o=Q(r*r*t,n),s=df(e*o).pow_p_5_8,i=Q(e*r*s,n),c=Q(t*i*i,n),a=i,f=Q(i*Io,n),l=c===e,u=c===
Q(-e,n),d=c===Q(-e*Io,n);return l&&(i=a),(u||d)&&(i=f),ie(i,n)&&(i=Q(-i,n)),{isValid:l||u,value:i}}var Te=Et(On.p,{isLE:!0}),pf=Et(On.n,{isLE:!0}),mf={...On,Fp:Te,
hash:qe,adjustScalarBytes:hf,uvRatio:Ro},ut=Ti(mf);var No=Io,bf=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),gf=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),yf=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),wf=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),ki=e=>Ro(fe,e),xf=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),Uo=e=>ut.Point.
Fp.create(wt(e)&xf);function Ii(e){let{d:t}=On,n=on,r=b=>Te.create(b),o=r(No*e*e),s=r((o+fe)*yf),i=BigInt(-1),c=r((i-t*o)*r(o+t)),{isValid:a,value:f}=Ro(s,c),l=r(
f*e);ie(l,n)||(l=r(-l)),a||(f=l),a||(i=o);let u=r(i*(o-fe)*wf-c),d=f*f,h=r((f+f)*c),p=r(u*bf),m=r(fe-d),y=r(fe+d);return new ut.Point(r(h*y),r(m*p),r(p*y),r(h*m))}
function Ef(e){tt(e,64);let t=Uo(e.subarray(0,32)),n=Ii(t),r=Uo(e.subarray(32,64)),o=Ii(r);return new Jt(n.add(o))}var Jt=class e extends dr{constructor(t){super(
t)}static fromAffine(t){return new e(ut.Point.fromAffine(t))}assertSame(t){if(!(t instanceof e))throw new Error("RistrettoPoint expected")}init(t){return new e(
t)}static hashToCurve(t){return Ef(J("ristrettoHash",t,64))}static fromBytes(t){tt(t,32);let{a:n,d:r}=On,o=on,s=E=>Te.create(E),i=Uo(t);if(!G(Te.toBytes(i),t)||
ie(i,o))throw new Error("invalid ristretto255 encoding 1");let c=s(i*i),a=s(fe+n*c),f=s(fe-n*c),l=s(a*a),u=s(f*f),d=s(n*r*l-u),{isValid:h,value:p}=ki(s(d*u)),m=s(
p*f),y=s(p*m*d),b=s((i+i)*m);ie(b,o)&&(b=s(-b));let w=s(a*y),g=s(b*w);if(!h||ie(g,o)||w===ff)throw new Error("invalid ristretto255 encoding 2");return new e(new ut.
Point(b,w,fe,g))}static fromHex(t){return e.fromBytes(J("ristrettoHex",t,32))}static msm(t,n){return tn(e,ut.Point.Fn,t,n)}toBytes(){let{X:t,Y:n,Z:r,T:o}=this.ep,
s=on,i=y=>Te.create(y),c=i(i(r+n)*i(r-n)),a=i(t*n),f=i(a*a),{value:l}=ki(i(c*f)),u=i(l*c),d=i(l*a),h=i(u*d*o),p;if(ie(o*h,s)){let y=i(n*No),b=i(t*No);t=y,n=b,p=
i(u*gf)}else p=d;ie(t*h,s)&&(n=i(-n));let m=i((r-n)*p);return ie(m,s)&&(m=i(-m)),Te.toBytes(m)}equals(t){this.assertSame(t);let{X:n,Y:r}=this.ep,{X:o,Y:s}=t.ep,
i=f=>Te.create(f),c=i(n*s)===i(r*o),a=i(r*s)===i(n*o);return c||a}is0(){return this.equals(e.ZERO)}};Jt.BASE=new Jt(ut.Point.BASE);Jt.ZERO=new Jt(ut.Point.ZERO);
Jt.Fp=Te;Jt.Fn=pf;var Bf={Point:Jt};var sn="ssh-ed25519",Li="abad-entry",Ci="sha512",Ni=`-----BEGIN SSH SIGNATURE-----
`,Ui=`-----END SSH SIGNATURE-----
`,vf=32,Ri=64,Sf=255,Af=100,_f=512,Rt=(...e)=>M(...e.flatMap(t=>{let n=M(t),r=new Uint8Array(4);return St(r).setUint32(0,n.length),[r,n]})),Lo=e=>`${sn} ${Ee(Rt(
sn,e))}`,cn="ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"+"A".repeat(43);function Co(e){let t=e.length===cn.length?He(e.slice(sn.length+1))?.slice(-vf):null;return t&&
Lo(t)===e?t:null}function Ft(e){let t=String(e).trim().split(/\s+/,2).join(" "),n=Co(t);if(!n)throw new TypeError('this is not an SSH public key like "ssh-ed255\
19 AAAA..."');return{text:t,bytes:n}}var Tf=e=>"SHA256:"+Ee(F(Rt(sn,Ft(e).bytes))).replace("=",""),hr=e=>e.length<=Sf&&e.split("/").every(t=>/^[a-z0-9._@:+-]+$/.
test(t)&&t!=="."&&t!==".."),ze=e=>e?`owner ${e.owner}
`+[...e.writers,...e.anybody?["anybody"]:[]].map(t=>`writer ${t}
`).join(""):"",pr=({owner:e,writers:t,anybody:n})=>e!==cn&&t.length<=(n?0:Af),Of=/^abad-entry\/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce [\w-]{1,64}\n(?:if-(count|version) (0|[1-9]\d{0,15})\n)?\n$/;
function Di(e){let[,t,n,r,o="0"]=Of.exec(e)??[];return!t||!Number.isSafeInteger(Number(o))?null:{cluster:t,topic:n,change:r==="version",ifCount:r==="count"?Number(
o):null}}function qi(e,t){let n=e.length<=_f&&He(e.slice(Ni.length,-Ui.length).replaceAll(`
`,""))?.slice(-Ri);if(!n||n.length!==Ri)return null;let r=M("SSHSIG\0\0\0",Rt(Rt(sn,t),Li,W,Ci,Rt(sn,n)));return e===Ni+Ee(r).replace(/.{1,70}/g,`$&
`)+Ui?n:null}var Do=e=>M("SSHSIG",Rt(Li,W,Ci,qe(e)));function Mi(e,t,n){let{Point:r}=ut,o=n.subarray(0,32),s=wt(n.subarray(32)),i=r.Fn.create(wt(qe(M(o,e,Do(t)))));
try{return r.BASE.multiplyUnsafe(s).subtract(r.fromBytes(e,!0).multiplyUnsafe(i)).subtract(r.fromBytes(o,!0)).isSmallOrder()}catch{return!1}}var Oe=32,qo=72,kf=16,If=0,Nf=1,Uf=80,Rf=88,Lf=98,an=new Uint8Array(Oe);function Hi({topic:e,writer:t,changes:n}){let r=F(n?"c":t?"w":"e",t?Ft(t).bytes:an,e);return r.
set(F(e).subarray(0,3)),r}var Pi=(e,t)=>M(t.digest,Ft(t.writer).bytes,...[t.block,t.index,t.time,t.number].map(Qt),Uint8Array.of(t.change?1:0,e.length),e,ze(t.policy));
function $i(e){let t=n=>e.length<Lf?0:Number(St(e).getBigUint64(n));return{number:t(Rf),time:t(Uf)}}function Zi(e,t,n){let r={count:0n,root:an},o=0;for(let s=e;!G(
s,an);o++){let i=n[o];if(A(i&&G(F(i),s),"list","the path does not lead from the signed root"),i[0]===Nf&&i.length===1+kf*Oe&&o<2*Oe){let a=1+Oe*(o%2?t[o>>1]&15:
t[o>>1]>>4);s=i.subarray(a,a+Oe);continue}A(i[0]===If&&i.length%qo===1,"list","a node of the map is malformed");let c=1;for(;c<i.length&&!G(i.subarray(c,c+Oe),t);)
c+=qo;c<i.length&&(r={count:St(i).getBigUint64(c+Oe),root:i.subarray(c+Oe+8,c+qo)}),s=an}return A(o===n.length,"list","the path is too long"),r}function Gi(e,t,n,r){
let o=t+n.length,s=new Map,i=0;function c(a,f){if(a===f)return an;let l=s.get(`${a} ${f}`);if(l)return l;if(f<=t||a>=o)l=r[i++]??an;else if(f-a===1)l=Jn(n[a-t]);else{
let u=1;for(;2*u<f-a;)u*=2;l=yn(c(a,a+u),c(a+u,f))}return s.set(`${a} ${f}`,l),l}return A(G(c(0,e.count),e.root)&&i===r.length,"range","the entries are not thos\
e of the signed list"),a=>c(0,a)}var Fi=1e3,zi=32;function mr(e){let t=e??cn;return A(typeof t=="string"&&Co(t),"encoding","a writer's key is malformed"),t}var Cf=e=>({owner:mr(e.any("owner")),
writers:e.array("writers").map(mr),anybody:e.flag("anybody")});function Df(e){let t=new nt(e??{});return{number:t.integer("number"),block:t.integer("block"),index:t.
integer("index"),time:t.integer("time"),writer:mr(t.any("writer")),digest:t.hex("digest",zi),change:t.flag("change"),policy:t.any("policy")===null?null:Cf(t.object(
"policy")),pruned:t.flag("pruned"),header:t.string("header"),value:t.base64("value"),signature:t.string("signature")}}function kn(e){let t=new nt(e),n=t.array("\
entries");A(n.length<=Fi,"encoding",`the page has more than ${Fi} entries`);let r={cluster:Z(t.hex("cluster",zi)),topic:t.string("topic"),writer:t.any("writer")===
null?null:mr(t.any("writer")),changes:t.flag("changes"),height:t.integer("height"),count:t.integer("count"),offset:t.integer("offset"),entries:n.map(Df),named:t.
string("key"),proof:t.base64("proof")};return A(hr(r.topic),"encoding","no topic can have this name"),A(!(r.changes&&r.writer),"encoding","the page is of two li\
sts"),r}var qf=At({header:ve,root:mt,certificate:ot,links:Fe},{links:[]}),Mf=At({head:qf,nodes:$t(ot),hashes:$t(mt),before:ot},{nodes:[],hashes:[],before:W}),Vi=({from:e,
since:t},{number:n,time:r})=>n<(e??0)||r<new Date(t||0).getTime();function Hf(e,t){let{policy:n}=t,r=`entry ${t.number}`;if(A(t.change||!n||t.number===1&&ze(n)===
`owner ${t.writer}
`,"entry",`${r} cannot have set this policy`),t.pruned&&t.header===""&&t.value.length===0&&t.signature==="")return;let o=Ft(t.writer).bytes,s=Di(t.header),i=qi(
t.signature,o),c=M(t.header,t.value);A(s&&i&&t.value.length>0&&t.writer!==cn,"entry",`${r} is malformed`),A(!t.pruned&&G(F(o,c),t.digest),"entry",`${r}: its hea\
der, value, writer and digest do not fit together`),A(s.cluster===e.cluster&&s.topic===e.topic,"entry",`${r} is signed for another cluster or topic`),A(t.change===
s.change&&(!t.change||n&&pr(n)&&G(t.value,M(ze(n)))),"entry",`${r} is not the change that is signed`),A(s.ifCount===null||s.ifCount+1===t.number,"entry",`${r} i\
s signed for another number`),A(Mi(o,c,i),"entry",`${r}: the signature does not match the message and the writer's key`)}var Ve=class{query;count=0;#t;#e;#n;constructor(t,n){
if(this.#t=t===null?null:st(t),this.query={...n,...n.writer&&{writer:Ft(n.writer).text}},n.since&&Number.isNaN(new Date(n.since).getTime()))throw new TypeError(
"since is not a time")}check(t){let n=kn(t),r=this.#t&&se(Mf,n.proof,"encoding"),{cluster:o,topic:s,writer:i,changes:c,height:a,count:f,offset:l,entries:u}=n,d=l+
u.length;this.#r(n);for(let p of u)Hf(n,p);let h=this.#t&&r&&this.#s(this.#t,n,r);return h&&(this.count=f),u.length>0&&([this.count,this.#e,this.#n]=[Math.max(this.
count,d),u.at(-1),h?.root]),(u.length>0||this.query.last)&&(this.query={topic:s,...i&&{writer:i},...c&&{changes:c},offset:d}),{cluster:o,topic:s,height:a,count:f,
offset:l,end:d>=f,signed:h?.signed??null,entries:u.map(({number:p,block:m,index:y,time:b,writer:w,digest:g,change:E,policy:S,pruned:O,value:_})=>({number:p,block:m,
index:y,time:new Date(b),writer:w,digest:Z(g),change:E,policy:S,pruned:O,value:_}))}}#r({topic:t,writer:n,changes:r,count:o,offset:s,entries:i}){let c=this.query,
a=!n&&!r;A(t===c.topic&&r===!!c.changes&&n===(c.writer||null),"order","the page is of another topic or list"),A(o>=this.count,"order",`the list has shrunk from ${this.
count} entries to ${o}`);let f=s;c.last?f=o-Math.min(o,c.last):c.from&&a?f=Math.min(c.from-1,o):!c.from&&!c.since&&(f=Math.min(c.offset??0,o)),A(s===f&&i.length<=
o-s&&(i.length>0||s===o),"order",`the page has ${i.length} of ${o} entries after the first ${s}, and should begin after ${f}`),i.forEach((l,u)=>{let d=i[u-1]??this.#e;
A((!a||l.number===s+u+1)&&!Vi(c,l)&&(!n||l.writer===n)&&(r?l.policy:!l.change),"order",`entry ${l.number} does not belong at place ${s+u+1} of the list`),A(!d||
d.block<l.block||d.block===l.block&&d.index<l.index,"order",`entry ${l.number} is not after entry ${d?.number} in the log`)})}#s(t,n,{head:r,nodes:o,hashes:s,before:i}){
let{count:c,offset:a}=n,{header:f}=r,l=F(f.encoded),u=this.query;A(f.height===BigInt(n.height)&&Z(f.cluster)===n.cluster,"block","the head is of another block o\
r cluster than the page");let d=Zi(r.root,Hi(n),o);A(d.count===BigInt(c),"range",`the list has ${d.count} entries, not ${c}`),A(a>0==i.length>0,"range","the rec\
ord before the entries is missing, or there can be none");let h=n.entries.map(y=>Pi(n.topic,y)),p=Gi({count:c,root:d.root},Math.max(a-1,0),a>0?[i,...h]:h,s);A(!this.#n||
G(this.#n,p(a)),"range","the page continues other entries than those before it: has there been a forced restart?"),A(a===0||!(u.from||u.since)||Vi(u,$i(i)),"ran\
ge","the page leaves out the entry before it");let{key:m}=ur(t,r.links,{named:n.named,message:M("abad/topics/v1",l,r.root),certificate:r.certificate},"head");return{
root:p(a+h.length),signed:{era:Number(f.era),time:new Date(Number(f.time)),hash:Z(l),key:m.hex}}}};function Mo(e,t){st(e);let n=[],r=[],o,s=n;for(let y of t){let{
topic:b,offset:w,changes:g}=kn(y);o??=new Ve(e,{topic:b,offset:w}),s===n&&g&&n.at(-1)?.end&&([o,s]=[new Ve(e,{topic:n[0].topic,changes:g}),r]),s.push(o.check(y))}
let i=n.at(-1),c=r.at(-1),a=n.flatMap(y=>y.entries),f=!!(i&&n[0].offset===0&&c?.end&&c.height>=i.height&&(i.height===0||c.signed?.era===i.signed?.era));A(i&&(f||
!c&&n.length===1&&a.length===1),"complete","it has neither a whole topic with its changes, nor a single entry");let{cluster:l,topic:u,height:d,signed:h,count:p}=i,
m=r.flatMap(y=>y.entries).filter(y=>y.block<=d);return{cluster:l,topic:u,height:d,signed:h,count:p,complete:f,entries:a,changes:m,policy:m.at(-1)?.policy??null}}function le(e,t,n,r,o){return e=e+t+o|0,r=ht(r^e,16),n=n+r|0,t=ht(t^n,12),{a:e,b:t,c:n,d:r}}function ue(e,t,n,r,o){return e=e+t+o|0,r=ht(r^e,8),n=n+r|0,t=ht(t^n,
7),{a:e,b:t,c:n,d:r}}function Ki(e,t,n,r,o,s,i,c,a,f,l,u,d,h,p,m,y,b,w,g){let E=0;for(let S=0;S<r;S++)({a:o,b:a,c:d,d:y}=le(o,a,d,y,n[t+e[E++]])),{a:o,b:a,c:d,d:y}=ue(o,a,d,y,n[t+e[E++]]),
{a:s,b:f,c:h,d:b}=le(s,f,h,b,n[t+e[E++]]),{a:s,b:f,c:h,d:b}=ue(s,f,h,b,n[t+e[E++]]),{a:i,b:l,c:p,d:w}=le(i,l,p,w,n[t+e[E++]]),{a:i,b:l,c:p,d:w}=ue(i,l,p,w,n[t+e[E++]]),
{a:c,b:u,c:m,d:g}=le(c,u,m,g,n[t+e[E++]]),{a:c,b:u,c:m,d:g}=ue(c,u,m,g,n[t+e[E++]]),{a:o,b:f,c:p,d:g}=le(o,f,p,g,n[t+e[E++]]),{a:o,b:f,c:p,d:g}=ue(o,f,p,g,n[t+e[E++]]),
{a:s,b:l,c:m,d:y}=le(s,l,m,y,n[t+e[E++]]),{a:s,b:l,c:m,d:y}=ue(s,l,m,y,n[t+e[E++]]),{a:i,b:u,c:d,d:b}=le(i,u,d,b,n[t+e[E++]]),{a:i,b:u,c:d,d:b}=ue(i,u,d,b,n[t+e[E++]]),
{a:c,b:a,c:h,d:w}=le(c,a,h,w,n[t+e[E++]]),{a:c,b:a,c:h,d:w}=ue(c,a,h,w,n[t+e[E++]]);return{v0:o,v1:s,v2:i,v3:c,v4:a,v5:f,v6:l,v7:u,v8:d,v9:h,v10:p,v11:m,v12:y,v13:b,
v14:w,v15:g}}var ji=1024,Yi=64,br=32,Wi=8,Pf=1,$f=2,Zf=4,Gf=8,Qi=7,In=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
Ff=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],gr=new Uint8Array(16*Qi);gr.forEach((e,t)=>gr[t]=t<16?t:gr[(t&-16)-16+Ff[t&15]]);function Xi(e,t,n,r){let o=In.slice(),
s=new Uint32Array(16);for(let i=0;i<e.length;i+=Yi){let c=Math.min(Yi,e.length-i),a=(i===0?n:0)|(i+c===e.length?r:0);s.fill(0);for(let l=0;l<c;l++)s[l>>2]|=e[i+
l]<<8*(l&3);let f=Ki(gr,0,s,Qi,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],In[0],In[1],In[2],In[3],t,0,c,a);o.set([f.v0^f.v8,f.v1^f.v9,f.v2^f.v10,f.v3^f.v11,f.v4^f.
v12,f.v5^f.v13,f.v6^f.v14,f.v7^f.v15])}return new Uint8Array(br).map((i,c)=>o[c>>2]>>>8*(c&3))}var fn=e=>e.length<Wi?0:Number(St(e).getBigUint64(0,!0));function yr(e,t,n,r){
let o=new Uint8Array(r-n),s=Wi;function i(c,a,f,l){if(a<=n||c>=r)return!0;let u=a-c<=ji,d=e.subarray(s,s+=u?a-c:2*br);if(s>e.length)return!1;if(u)return o.set(d.
subarray(Math.max(n-c,0),r-c),Math.max(c-n,0)),G(Xi(d,c/ji,Pf,$f|l),f);let h=c+2**(31-Math.clz32(a-c-1));return G(Xi(d,0,Zf,l),f)&&i(c,h,d.subarray(0,br),0)&&i(
h,a,d.subarray(br),0)}return i(0,fn(e),t,Gf)&&s===e.length?o:null}var de=16,Po=16,wr=4,Ho=4,Ji=de+1+wr,zf=8<<20;function $o({digest:e,countSlice:t},n){let r=fn(t);A(r>=Po+Ji+Ho&&r<=zf,n,"no batch has this size");let o=yr(t,e,r-
Ho,r);A(o,n,"the count slice does not match the batch's digest");let s=St(o).getUint32(0);return A(Po+Ji*s+Ho<=r,n,"the batch is too small for its count"),s}function tc(e){
let{digest:t,record:n,endsSlice:r,recordSlice:o}=e,s=$o(e,"record"),i=fn(e.countSlice);A(n<s,"record","the batch has no such record"),A(fn(r)===i&&fn(o)===i,"re\
cord","the slices name different sizes");let c=i-wr*(s-n),a=yr(r,t,c-(n===0?1:2)*wr,c);A(a,"record","the ends slice does not match the batch's digest");let f=n===
0?Po:St(a).getUint32(0),l=St(a).getUint32(a.length-wr);A(f===e.begin,"record","the record begins elsewhere"),A(f+de<l&&l<=i,"record","the record's bounds are im\
possible");let u=yr(o,t,f,l);return A(u,"record","the record slice does not match the batch's digest"),u}var Vf=4096,Zo=4,Go=$t(ve,Vf),nc=At({headers:Go,certificate:ot,links:Fe},{headers:[],links:[]});function ec(e,t,n,{headers:r,certificate:o,links:s}){let i=n;for(let c of r)
A(G(c.previous,F(i.encoded)),"headers","a header does not follow the one before it"),i=c;return{...ur(e,s,{named:t,message:Wn(i),certificate:o},"block"),signed:Number(
i.height)}}function rc(e,t,n,r,o){try{return ec(e,t,n,r)}catch(s){if(!o||!(s instanceof it))throw s;try{return ec(e,"",n,o)}catch(i){throw i instanceof it?s:i}}}var Kf=At({digest:mt,countSlice:ot,skip:ot},{skip:W}),jf=At({batches:$t(Kf,Xn),clock:Be,horizon:Be},{clock:0n,horizon:0n}),Fo=(e,t)=>((e[t>>>3]??0)>>(t&7)&1)===
1;function sc(e,t){let n=0;for(let r=0;r<t;r++)Fo(e,r)&&n++;return n}function Yf(e){let t=$o(e,"index"),{skip:n}=e;A(n.length===0||n.length===Math.ceil(t/8),"in\
dex","a batch's skip has the wrong size");let r=t-sc(n,8*n.length);return A(r>=0,"index","a batch skips more records than it has"),r}var oc=e=>e.reduce((t,n)=>t+
n,0);function ic(e,t){let{batches:n,clock:r,horizon:o}=se(jf,t,"index"),s=n.map(Qn);r&&s.push(F("clock",Qt(r))),o&&s.push(F("horizon",Qt(o))),A(s.length===e.leaves&&
G(jn(s),e.header.root),"index","the batches are not those of the block");let i=n.map(Yf),c=n[e.place];return A(BigInt(oc(i))===e.header.values,"index","the batc\
hes do not add up to the block's values"),A(c&&G(c.digest,e.digest)&&G(c.skip,e.skip),"index","the value's batch is not at its place"),oc(i.slice(0,e.place))+e.
record-sc(e.skip,e.record)}function cc(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function Xf(e){if(typeof e!="boolean")throw new Error(`b\
oolean expected, not ${e}`)}function gt(e,...t){if(!cc(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("Uint8Array expected of length "+t+", \
got length="+e.length)}function Nn(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function zo(e,t){gt(e);let n=t.outputLen;if(e.length<n)throw new Error("digestInto() expects output buffer of length at least "+n)}function ac(e){return new Uint8Array(
e.buffer,e.byteOffset,e.byteLength)}function zt(e){return new Uint32Array(e.buffer,e.byteOffset,Math.floor(e.byteLength/4))}function Vt(...e){for(let t=0;t<e.length;t++)
e[t].fill(0)}function ln(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}var Wf=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function Qf(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function un(e){if(typeof e=="string")e=Qf(e);else if(cc(e))e=Ke(e);else throw new Error("Uint8Array expected, got "+typeof e);return e}function fc(e,t){if(e.length!==t.length)return!1;let n=0;for(let r=0;r<e.length;r++)n|=e[r]^t[r];return n===0}var lc=(e,t)=>{function n(r,...o){if(gt(r),!Wf)throw new Error("Non little-endian hardware is not yet supported");if(e.nonceLength!==void 0){let l=o[0];if(!l)throw new Error(
"nonce / iv required");e.varSizeNonce?gt(l):gt(l,e.nonceLength)}let s=e.tagLength;s&&o[1]!==void 0&&gt(o[1]);let i=t(r,...o),c=(l,u)=>{if(u!==void 0){if(l!==2)throw new Error(
"cipher output not supported");gt(u)}},a=!1;return{encrypt(l,u){if(a)throw new Error("cannot encrypt() twice with same key + nonce");return a=!0,gt(l),c(i.encrypt.
length,u),i.encrypt(l,u)},decrypt(l,u){if(gt(l),s&&l.length<s)throw new Error("invalid ciphertext length: smaller than tagLength="+s);return c(i.decrypt.length,
u),i.decrypt(l,u)}}}return Object.assign(n,e),n};function uc(e,t,n=!0){if(t===void 0)return new Uint8Array(e);if(t.length!==e)throw new Error("invalid output le\
ngth, expected "+e+", got: "+t.length);if(n&&!Un(t))throw new Error("invalid output, must be aligned");return t}function xr(e,t,n,r){if(typeof e.setBigUint64=="\
function")return e.setBigUint64(t,n,r);let o=BigInt(32),s=BigInt(4294967295),i=Number(n>>o&s),c=Number(n&s),a=r?4:0,f=r?0:4;e.setUint32(t+a,i,r),e.setUint32(t+f,
c,r)}function dc(e,t,n){Xf(n);let r=new Uint8Array(16),o=ln(r);return xr(o,0,BigInt(t),n),xr(o,8,BigInt(e),n),r}function Un(e){return e.byteOffset%4===0}function Ke(e){
return Uint8Array.from(e)}var he=16,Ko=new Uint8Array(16),te=zt(Ko),Jf=225,tl=(e,t,n,r)=>{let o=r&1;return{s3:n<<31|r>>>1,s2:t<<31|n>>>1,s1:e<<31|t>>>1,s0:e>>>1^Jf<<24&-(o&1)}},Lt=e=>(e>>>
0&255)<<24|(e>>>8&255)<<16|(e>>>16&255)<<8|e>>>24&255|0;function el(e){e.reverse();let t=e[15]&1,n=0;for(let r=0;r<e.length;r++){let o=e[r];e[r]=o>>>1|n,n=(o&1)<<
7}return e[0]^=-t&225,e}var nl=e=>e>64*1024?8:e>1024?4:2,Er=class{constructor(t,n){this.blockLen=he,this.outputLen=he,this.s0=0,this.s1=0,this.s2=0,this.s3=0,this.
finished=!1,t=un(t),gt(t,16);let r=ln(t),o=r.getUint32(0,!1),s=r.getUint32(4,!1),i=r.getUint32(8,!1),c=r.getUint32(12,!1),a=[];for(let p=0;p<128;p++)a.push({s0:Lt(
o),s1:Lt(s),s2:Lt(i),s3:Lt(c)}),{s0:o,s1:s,s2:i,s3:c}=tl(o,s,i,c);let f=nl(n||1024);if(![1,2,4,8].includes(f))throw new Error("ghash: invalid window size, expec\
ted 2, 4 or 8");this.W=f;let u=128/f,d=this.windowSize=2**f,h=[];for(let p=0;p<u;p++)for(let m=0;m<d;m++){let y=0,b=0,w=0,g=0;for(let E=0;E<f;E++){if(!(m>>>f-E-
1&1))continue;let{s0:O,s1:_,s2:U,s3:B}=a[f*p+E];y^=O,b^=_,w^=U,g^=B}h.push({s0:y,s1:b,s2:w,s3:g})}this.t=h}_updateBlock(t,n,r,o){t^=this.s0,n^=this.s1,r^=this.s2,
o^=this.s3;let{W:s,t:i,windowSize:c}=this,a=0,f=0,l=0,u=0,d=(1<<s)-1,h=0;for(let p of[t,n,r,o])for(let m=0;m<4;m++){let y=p>>>8*m&255;for(let b=8/s-1;b>=0;b--){
let w=y>>>s*b&d,{s0:g,s1:E,s2:S,s3:O}=i[h*c+w];a^=g,f^=E,l^=S,u^=O,h+=1}}this.s0=a,this.s1=f,this.s2=l,this.s3=u}update(t){Nn(this),t=un(t),gt(t);let n=zt(t),r=Math.
floor(t.length/he),o=t.length%he;for(let s=0;s<r;s++)this._updateBlock(n[s*4+0],n[s*4+1],n[s*4+2],n[s*4+3]);return o&&(Ko.set(t.subarray(r*he)),this._updateBlock(
te[0],te[1],te[2],te[3]),Vt(te)),this}destroy(){let{t}=this;for(let n of t)n.s0=0,n.s1=0,n.s2=0,n.s3=0}digestInto(t){Nn(this),zo(t,this),this.finished=!0;let{s0:n,
s1:r,s2:o,s3:s}=this,i=zt(t);return i[0]=n,i[1]=r,i[2]=o,i[3]=s,t}digest(){let t=new Uint8Array(he);return this.digestInto(t),this.destroy(),t}},Vo=class extends Er{constructor(t,n){
t=un(t),gt(t);let r=el(Ke(t));super(r,n),Vt(r)}update(t){t=un(t),Nn(this);let n=zt(t),r=t.length%he,o=Math.floor(t.length/he);for(let s=0;s<o;s++)this._updateBlock(
Lt(n[s*4+3]),Lt(n[s*4+2]),Lt(n[s*4+1]),Lt(n[s*4+0]));return r&&(Ko.set(t.subarray(o*he)),this._updateBlock(Lt(te[3]),Lt(te[2]),Lt(te[1]),Lt(te[0])),Vt(te)),this}digestInto(t){
Nn(this),zo(t,this),this.finished=!0;let{s0:n,s1:r,s2:o,s3:s}=this,i=zt(t);return i[0]=n,i[1]=r,i[2]=o,i[3]=s,t.reverse()}};function hc(e){let t=(r,o)=>e(o,r.length).
update(un(r)).digest(),n=e(new Uint8Array(16),0);return t.outputLen=n.outputLen,t.blockLen=n.blockLen,t.create=(r,o)=>e(r,o),t}var jo=hc((e,t)=>new Er(e,t)),rl=hc(
(e,t)=>new Vo(e,t));var Xo=16,ol=4,Br=new Uint8Array(Xo),sl=283;function Wo(e){return e<<1^sl&-(e>>7)}function pc(e,t){let n=0;for(;t>0;t>>=1)n^=e&-(t&1),e=Wo(e);return n}var il=(()=>{
let e=new Uint8Array(256);for(let n=0,r=1;n<256;n++,r^=Wo(r))e[n]=r;let t=new Uint8Array(256);t[0]=99;for(let n=0;n<255;n++){let r=e[255-n];r|=r<<8,t[e[n]]=(r^r>>
4^r>>5^r>>6^r>>7^99)&255}return Vt(e),t})();var cl=e=>e<<24|e>>>8,Yo=e=>e<<8|e>>>24;function al(e,t){if(e.length!==256)throw new Error("Wrong sbox length");let n=new Uint32Array(256).map((f,l)=>t(e[l])),r=n.map(Yo),o=r.map(Yo),s=o.map(Yo),i=new Uint32Array(
256*256),c=new Uint32Array(256*256),a=new Uint16Array(256*256);for(let f=0;f<256;f++)for(let l=0;l<256;l++){let u=f*256+l;i[u]=n[f]^r[l],c[u]=o[f]^s[l],a[u]=e[f]<<
8|e[l]}return{sbox:e,sbox2:a,T0:n,T1:r,T2:o,T3:s,T01:i,T23:c}}var bc=al(il,e=>pc(e,3)<<24|e<<16|e<<8|pc(e,2));var fl=(()=>{let e=new Uint8Array(16);for(let t=0,n=1;t<16;t++,n=Wo(n))e[t]=n;return e})();function ll(e){gt(e);let t=e.length;if(![16,24,32].includes(t))throw new Error(
"aes: invalid key size, should be 16, 24 or 32, got "+t);let{sbox2:n}=bc,r=[];Un(e)||r.push(e=Ke(e));let o=zt(e),s=o.length,i=a=>Rn(n,a,a,a,a),c=new Uint32Array(
t+28);c.set(o);for(let a=s;a<c.length;a++){let f=c[a-1];a%s===0?f=i(cl(f))^fl[a/s-1]:s>6&&a%s===4&&(f=i(f)),c[a]=c[a-s]^f}return Vt(...r),c}function vr(e,t,n,r,o,s){return e[n<<8&65280|r>>>8&255]^t[o>>>8&65280|s>>>24&255]}function Rn(e,t,n,r,o){return e[t&255|n&65280]|e[r>>>16&255|o>>>16&65280]<<16}
function mc(e,t,n,r,o){let{sbox2:s,T01:i,T23:c}=bc,a=0;t^=e[a++],n^=e[a++],r^=e[a++],o^=e[a++];let f=e.length/4-2;for(let p=0;p<f;p++){let m=e[a++]^vr(i,c,t,n,r,
o),y=e[a++]^vr(i,c,n,r,o,t),b=e[a++]^vr(i,c,r,o,t,n),w=e[a++]^vr(i,c,o,t,n,r);t=m,n=y,r=b,o=w}let l=e[a++]^Rn(s,t,n,r,o),u=e[a++]^Rn(s,n,r,o,t),d=e[a++]^Rn(s,r,
o,t,n),h=e[a++]^Rn(s,o,t,n,r);return{s0:l,s1:u,s2:d,s3:h}}function Sr(e,t,n,r,o){gt(n,Xo),gt(r),o=uc(r.length,o);let s=n,i=zt(s),c=ln(s),a=zt(r),f=zt(o),l=t?0:12,u=r.length,d=c.getUint32(l,t),{s0:h,s1:p,s2:m,s3:y}=mc(e,
i[0],i[1],i[2],i[3]);for(let w=0;w+4<=a.length;w+=4)f[w+0]=a[w+0]^h,f[w+1]=a[w+1]^p,f[w+2]=a[w+2]^m,f[w+3]=a[w+3]^y,d=d+1>>>0,c.setUint32(l,d,t),{s0:h,s1:p,s2:m,
s3:y}=mc(e,i[0],i[1],i[2],i[3]);let b=Xo*Math.floor(a.length/ol);if(b<u){let w=new Uint32Array([h,p,m,y]),g=ac(w);for(let E=b,S=0;E<u;E++,S++)o[E]=r[E]^g[S];Vt(
w)}return o}function ul(e,t,n,r,o){let s=o?o.length:0,i=e.create(n,r.length+s);o&&i.update(o);let c=dc(8*r.length,8*s,t);i.update(r),i.update(c);let a=i.digest();return Vt(
c),a}var gc=lc({blockSize:16,nonceLength:12,tagLength:16,varSizeNonce:!0},function(t,n,r){if(n.length<8)throw new Error("aes/gcm: invalid nonce length");let o=16;
function s(c,a,f){let l=ul(jo,!1,c,f,r);for(let u=0;u<a.length;u++)l[u]^=a[u];return l}function i(){let c=ll(t),a=Br.slice(),f=Br.slice();if(Sr(c,!1,f,f,a),n.length===
12)f.set(n);else{let u=Br.slice(),d=ln(u);xr(d,8,BigInt(n.length*8),!1);let h=jo.create(a).update(n).update(u);h.digestInto(f),h.destroy()}let l=Sr(c,!1,f,Br);return{
xk:c,authKey:a,counter:f,tagMask:l}}return{encrypt(c){let{xk:a,authKey:f,counter:l,tagMask:u}=i(),d=new Uint8Array(c.length+o),h=[a,f,l,u];Un(c)||h.push(c=Ke(c)),
Sr(a,!1,l,c,d.subarray(0,c.length));let p=s(f,u,d.subarray(0,d.length-o));return h.push(p),d.set(p,c.length),Vt(...h),d},decrypt(c){let{xk:a,authKey:f,counter:l,
tagMask:u}=i(),d=[a,f,u,l];Un(c)||d.push(c=Ke(c));let h=c.subarray(0,-o),p=c.subarray(-o),m=s(f,u,h);if(d.push(m),!fc(m,p))throw new Error("aes/gcm: invalid gha\
sh tag");let y=Sr(a,!1,l,h);return Vt(...d),y}}});var Ar="abad/sealed/v1",Qo="abad/envelope/v1",Jo=8,dl=32,ts=96,hl=16,pl=64,yc=64,wc=128,ml={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},Ct=class extends Error{name="Shut";constructor(t){super(ml[t]),this.reason=t}},_r=e=>F(e.bytes).subarray(
0,Jo),xc=e=>Math.max(yc,2**(32-Math.clz32(e))),Ec=e=>M("abad/opened/v1",e),Bc=(e,t,n,r)=>gc(F("abad/kem/v1",e.subarray(-ts),_o(Gt.pairing(t,n))),new Uint8Array(
12),M(e,r));function vc(e,t,n,r,o){let s=fr(),i=M(o),c=new Uint8Array(xc(i.length));return c.set(i),c[i.length]=wc,e=M(e,To(Gt.G2.Point.BASE,s).toBytes(!0)),M(e,
Bc(e,To(ar(n),s),t.point,r).encrypt(c))}function Sc(e,t,n){let r=e.length-n-ts-hl;if(!G(e.subarray(0,t.length),M(t))||r<yc||r!==xc(r-1))throw new Ct("malformed")}
function Ac(e,t,n,r){let o=M(e.subarray(0,t+ts)),s=Ao(o.subarray(t)),i=So(n);if(!s||!i)throw new Ct("garbled");let c;try{c=Bc(o,i,s,r).decrypt(e.subarray(o.length))}catch{
throw new Ct("garbled")}let a=c.findLastIndex(f=>f!==0);if(c[a]!==wc)throw new Ct("garbled");return c.slice(0,a)}function bl(e,t,n){let{Point:r}=ut,o=n.subarray(
0,32),s=r.Fn.create(wt(qe(M(o,e,t))));try{return G(r.BASE.multiplyUnsafe(wt(n.subarray(32))).subtract(r.fromBytes(M(e),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function Ln(e){let t=Ar.length+Jo,n=t+de,r=n+dl,o=e.subarray(0,-pl);Sc(o,Ar,r);let s=o.subarray(n,r);if(!bl(s,o,e.subarray(o.length)))throw new Ct("fo\
rged");return{keyID:o.subarray(Ar.length,t),id:o.subarray(t,n),message:Ec(s),open:i=>Ac(o,r,i,W)}}function gl(e,t,n){let r=st(e),o=Pt(t);if(o?.length!==de)throw new TypeError(
"an id has 32 hexadecimal digits");let s=ut.utils.randomSecretKey(),i=ut.getPublicKey(s),c=vc(M(Ar,_r(r),o,i),r,Ec(i),W,n);return M(c,ut.sign(c,s))}var yl=(e,t)=>Ln(
e).open(Pt(t)??W);function wl(e,t,n,r){let o=st(e);return vc(M(Qo,_r(o)),o,Tn(t),n,r)}function xl(e,t,n){let r=Qo.length+Jo;return Sc(e,Qo,r),Ac(e,r,Pt(t)??W,n)}
var El=(e,t,n)=>st(e).signed(Tn(t),Pt(n)??W);function Bl(e,t){let{bytes:n,point:r}=st(e),o=Tn(t);return{key:n.slice(),message:o,pairing:Gt.pairing(ar(o),r)}}var Cn=Kn(32),vl=At({header:ve,certificate:ot,digest:mt,place:Cn,leaves:Cn,path:$t(mt),record:Cn,begin:Cn,countSlice:ot,endsSlice:ot,recordSlice:ot,skip:ot,links:Fe,
headers:Go,format:Cn},{path:[],skip:W,links:[],headers:[],format:0});function _c(e,t){let n=t.integer("block"),r=t.integer("index"),o=t.hex("id",de),s=t.base64(
"value"),i=t.string("key"),c=t.base64("index_proof"),a=se(vl,t.base64("proof"),"encoding"),{header:f}=a;A(a.format===(a.headers.length>0?Zo:0),"encoding",a.format>
Zo?eo:"the wrong format");let l=t.base64("endorsement"),u=l.length>0?se(nc,l,"encoding"):null;A(f.height===BigInt(n),"block","the proof is of another block"),A(
a.place<a.leaves&&a.leaves<=Xn,"batch","no block has such a place");let d=Yn(Qn(a),a.place,a.leaves,a.path);A(d&&G(d,f.root),"batch","the path does not lead to \
the block's root"),A(!Fo(a.skip,a.record),"taken","the block has skipped this record");let h=tc(a);A(G(h.subarray(0,de),o)&&G(h.subarray(de),s),"value","the pro\
of is of another id or value");let p=c.length>0;A(r<f.values,"index","the block has fewer values"),A(!p||ic(a,c)===r,"index","the value has another index");let{
key:m,earlier:y,signed:b}=rc(e,i,f,a,u);return{proved:{block:n,index:r,indexProved:p,id:Z(o),value:s,time:new Date(Number(f.time)),hash:Z(F(f.encoded)),key:m.hex,
signed:b},keyOfEra:y.find(({era:g})=>g>=f.era)?.key??m}}var es=(e,t)=>_c(st(e),new nt(t)).proved;function Sl(e,t){let n=st(e),r=new nt(t),o=r.hex("opening"),{proved:s,
keyOfEra:i}=_c(n,r);try{let c=Ln(s.value);return A(Z(c.id)===s.id,"opening","the value is sealed for another id"),G(c.keyID,_r(i))?(A(i.signed(c.message,o),"ope\
ning","the opening is not the cluster's signature for this value"),{...s,text:c.open(o)}):{...s,text:null}}catch(c){throw c instanceof Ct?new it("opening","the \
value does not open: "+c.message):c}}function Al(e,t){let n=e.slice(0,t).split(/\r?\n/);return[n.length,n.pop().length+1]}function _l(e,t,n){let r=e.split(/\r?\n/),o="",s=(Math.log10(t+1)|0)+1;for(let i=t-
1;i<=t+1;i++){let c=r[i-1];c&&(o+=i.toString().padEnd(s," "),o+=":  ",o+=c,o+=`
`,i===t&&(o+=" ".repeat(s+n+2),o+=`^
`))}return o}var H=class e extends Error{line;column;codeblock;constructor(t,n){let[r,o]=Al(n.toml,n.ptr),s=_l(n.toml,r,o);super(`Invalid TOML document: ${t}

${s}`,n),this.line=r,this.column=o,this.codeblock=s}static x(t,n,r){throw new e(t,{toml:n.s,ptr:r??n.p})}};function Tr(e){let t=e.p,n=e.s.charCodeAt(e.p++),r=n,o=n===39,s=n===e.s.charCodeAt(e.p)&&n===e.s.charCodeAt(e.p+1);s&&((n=e.s.charCodeAt(e.p+=2))===10?e.p++:n===
13&&e.s.charCodeAt(e.p+1)===10&&(e.p+=2));let i="",c=e.p,a=0;for(;e.p<e.s.length;e.p++)if(n=e.s.charCodeAt(e.p),s&&(n===10||n===13&&e.s.charCodeAt(e.p+1)===10))
a=a&&3;else if(n<32&&n!==9||n===127)H.x("control characters are not allowed in strings",e);else if((!a||a===3)&&n===r&&(!s||e.s.charCodeAt(e.p+1)===r&&e.s.charCodeAt(
e.p+2)===r)){if(s&&(e.s.charCodeAt(e.p+3)===r&&e.p++,e.s.charCodeAt(e.p+3)===r&&e.p++),!a){let f=e.s.slice(c,e.p);i=i?i+f:f}return e.p+=s?3:1,i}else if(!a)!o&&n===
92&&(i+=e.s.slice(c,c=e.p),a=1);else if(a===1)if(n===120||n===117||n===85){let f=e.p++-1,l=0,u=n===120?2:n===117?4:8;for(let d=0;d<u;d++,e.p++){let h=e.s.charCodeAt(
e.p),p=h>=48&&h<=57?h-48:h>=65&&h<=70?h-65+10:h>=97&&h<=102?h-97+10:-1;p<0&&H.x("invalid non-hex character in unicode escape",e),l=l<<4|p}(l<0||l>1114111||l>=55296&&
l<=57343)&&H.x("invalid unicode escape",e,f),i+=String.fromCodePoint(l),c=e.p--,a=0}else s&&(n===32||n===9)?a=2:(n===98?i+="\b":n===116?i+="	":n===110?i+=`
`:n===102?i+="\f":n===114?i+="\r":n===101?i+="\x1B":n===34?i+='"':n===92?i+="\\":H.x("unrecognised escape sequence",e),c=e.p+1,a=0);else n!==32&&n!==9&&(a===2&&
H.x("invalid escape: only line-ending whitespace may be escaped",e,c),a=!o&&n===92?1:0,c=e.p);H.x("unfinished string",e,t)}var Tl=/^(\d{4}-\d{2}-\d{2})?[Tt ]?(?:(\d{2}):\d{2}(?::\d{2}(?:\.\d+)?)?)?(Z|z|[-+]\d{2}:\d{2})?$/i,Dn=class e extends Date{#t=!1;#e=!1;#n=null;constructor(t,n,r){
let o=!0,s=!0,i="Z",c;if(typeof t=="string")if(n)t:{if(n<3){if(+t.slice(11,13)>23){t="";break t}n===2?(i=null,t+="Z"):(c=t.charCodeAt(t.length-1))!==90&&c!==122&&
(i=t.slice(t.length-6)),r&&(t=t.slice(0,10)+"T"+t.slice(11))}else n===4&&(t=+t.slice(0,2)>23?"":`0000-01-01T${t}Z`);o=n!==4,s=n!==3}else{let a=t.match(Tl);a?(a[1]||
(o=!1,t=`0000-01-01T${t}`),s=!!a[2],s&&t[10]===" "&&(t=t.replace(" ","T")),a[2]&&+a[2]>23?t="":(i=a[3]||null,!i&&s&&(t+="Z"))):t=""}super(t),isNaN(this.getTime())||
(this.#t=o,this.#e=s,this.#n=i)}isDateTime(){return this.#t&&this.#e}isLocal(){return!this.#t||!this.#e||!this.#n}isDate(){return this.#t&&!this.#e}isTime(){return this.#e&&
!this.#t}isValid(){return this.#t||this.#e}toISOString(){let t=super.toISOString();if(this.isDate())return t.slice(0,10);if(this.isTime())return t.slice(11,23);
if(this.#n===null)return t.slice(0,-1);if(this.#n==="Z"||this.#n==="z")return t;let n=+this.#n.slice(1,3)*60+ +this.#n.slice(4,6);return n=this.#n[0]==="-"?n:-n,
new Date(this.getTime()-n*6e4).toISOString().slice(0,-1)+this.#n}static wrapAsOffsetDateTime(t,n="Z"){let r=new e(t);return r.#n=n,r}static wrapAsLocalDateTime(t){
let n=new e(t);return n.#n=null,n}static wrapAsLocalDate(t){let n=new e(t);return n.#e=!1,n.#n=null,n}static wrapAsLocalTime(t){let n=new e(t);return n.#t=!1,n.#n=
null,n}};function Tt(e,t=10){return t===16?e>47&&e<58||e>64&&e<71||e>96&&e<103:e>47&&e<48+t}function rs(e,t){return e===32||e===9||e===10||e===13||t&&(e===t||e===44)||e===
35}function Mn(e,t){let n=e.p,r=e.s.charCodeAt(e.p);if(r===91||r===123){e.d--||H.x("document contains excessively nested structures. aborting.",e);let o=r===91?
kc(e):Oc(e);return e.d++,o}return r===34||r===39?Tr(e):r===116?((e.s.charCodeAt(++e.p)!==114||e.s.charCodeAt(++e.p)!==117||e.s.charCodeAt(++e.p)!==101)&&H.x("in\
valid value",e,n),e.p++,!0):r===102?((e.s.charCodeAt(++e.p)!==97||e.s.charCodeAt(++e.p)!==108||e.s.charCodeAt(++e.p)!==115||e.s.charCodeAt(++e.p)!==101)&&H.x("i\
nvalid value",e,n),e.p++,!1):r===43||r===45?Or(e,e.p,e.s.charCodeAt(++e.p),44-r,t):e.s.charCodeAt(e.p+4)===45&&e.s.charCodeAt(e.p+7)===45?Ol(e,r,t):e.s.charCodeAt(
e.p+2)===58?kl(e,r,t):Or(e,e.p,r,0,t)}function Or(e,t,n,r,o){let s=n,i=0,c=!1;if(s===105)return(e.s.charCodeAt(++e.p)!==110||e.s.charCodeAt(++e.p)!==102)&&H.x("\
invalid value",e,t),e.p++,(r||1)/0;if(s===110)return(e.s.charCodeAt(++e.p)!==97||e.s.charCodeAt(++e.p)!==110)&&H.x("invalid value",e,t),e.p++,NaN;if(s===48){if(++e.
p>=e.s.length||rs(s=e.s.charCodeAt(e.p),o))return e.bi===!0?0n:0;if(!r){if(s===120)return ns(e,t,16,o);if(s===98)return ns(e,t,2,o);if(s===111)return ns(e,t,8,o)}
s===46?i=2:s===101||s===69?i=4:H.x("illegal leading zero",e,t)}else Tt(s)||H.x("invalid value",e,t);for(;++e.p<e.s.length&&(s=e.s.charCodeAt(e.p),!rs(s,o));)i||
(i=1),s===95?(i&1||H.x("illegal underscore",e),i+=11,c=!0):i===1&&s===46?i=2:(i===1||i===3)&&(s===101||s===69)?i=4:i===4&&(s===43||s===45)?i=6:Tt(s)?i>9?i-=11:i&
1||i++:H.x("illegal character in numeric literal",e);if(!i){let f=(n-48)*(r||1);return e.bi===!0?BigInt(f):f}i&1||H.x("unfinished numeric value",e,t);let a=e.s.
slice(t,e.p);return c&&(a=a.replaceAll("_","")),i>1?parseFloat(a):Tc(e,a,10,t)}function ns(e,t,n,r){let o,s=1;for(;++e.p<e.s.length&&(o=e.s.charCodeAt(e.p),!rs(
o,r));)o===95?(s&1&&H.x("illegal underscore",e),s=3):Tt(o,n)?s&1&&s--:H.x("illegal character in numeric literal",e);s&1&&H.x("unfinished numeric value",e);let i=e.
s.slice(t+2,e.p);return s&&(i=i.replaceAll("_","")),Tc(e,i,n,t)}function Tc(e,t,n,r){if(e.bi!==!0)t:{let o=parseInt(t,n);if(!Number.isSafeInteger(o)){if(e.bi)break t;
H.x("integer value cannot be represented losslessly",e,r)}return o}return BigInt(n===10?t:(n===2?"0b":n===8?"0o":"0x")+t)}function Ol(e,t,n){let r=e.p++,o;if(!Tt(
t)||!Tt(e.s.charCodeAt(e.p++))||!Tt(e.s.charCodeAt(e.p++))||!Tt(e.s.charCodeAt(e.p++)))return Or(e,e.p=r,t,0,n);if(e.p+=5,Tt(e.s.charCodeAt(e.p++))||H.x("invali\
d date-time: date part is malformed",e,r),e.p>=e.s.length||((t=e.s.charCodeAt(e.p))!==32||(o=!0,!Tt(e.s.charCodeAt(e.p+1))))&&t!==84&&t!==116){let i=e.s.slice(r,
e.p);return qn(e,i,3,!1,r)}if(e.s.charCodeAt(e.p+=3)!==58&&H.x("invalid date-time: time part is malformed",e,r),e.s.charCodeAt(e.p+=3)===58&&(e.p+=3),e.s.charCodeAt(
e.p)===46)for(;Tt(e.s.charCodeAt(++e.p)););if(t=e.s.charCodeAt(e.p)){if(t===90||t===122){let i=e.s.slice(r,++e.p);return qn(e,i,1,o,r,"[+00:00]")}if(t===43||t===
45){let i=e.s.slice(r,e.p+=6);return qn(e,i,1,o,r,!e.ld&&"["+e.s.slice(e.p-6,e.p)+"]")}}let s=e.s.slice(r,e.p);return qn(e,s,2,o,r)}function kl(e,t,n){let r=e.p;
if(!Tt(t)||!Tt(e.s.charCodeAt(++e.p)))return Or(e,--e.p,t,0,n);if(e.s.charCodeAt(e.p+=4)===58&&(e.p+=3),e.s.charCodeAt(e.p)===46)for(;Tt(e.s.charCodeAt(++e.p));)
;let o=e.s.slice(r,e.p);return qn(e,o,4,!1,r)}function qn(e,t,n,r,o,s){if(e.ld){let i=new Dn(t,n,r);return i.isValid()||H.x("invalid date",e,o),i}try{switch(s&&
(t+=s),n){case 1:return Temporal.ZonedDateTime.from(t);case 2:return Temporal.PlainDateTime.from(t);case 3:return Temporal.PlainDate.from(t);case 4:return Temporal.
PlainTime.from(t)}}catch(i){H.x(i instanceof Error?i.message:""+i,e,o)}}function Il(e){for(;e.p<e.s.length;e.p++){let t=e.s.charCodeAt(e.p);if(t===10)break;if(t===13&&e.s.charCodeAt(e.p+1)===10){e.p++;break}(t<32&&t!==9||t===127)&&H.
x("control characters are not allowed in comments",e)}}function Kt(e,t,n){let r;for(;e.p<e.s.length;){for(;e.p<e.s.length&&((r=e.s.charCodeAt(e.p))===32||r===9||
!t&&(r===10||r===13&&e.s.charCodeAt(e.p+1)===10));)e.p++;if(n||r!==35)break;Il(e)}}function kr(e,t=61){let n,r=0,o=[],s,i=e.s.charCodeAt(n=e.p);do{if(i===t)return r||H.x("unexpected end of key",e),r===1&&o.push(e.s.slice(s,e.p)),e.p++,o;i===46?
(r||H.x("illegal empty bare key",e),r===1&&o.push(e.s.slice(s,e.p)),r=0):!r&&(i===34||i===39)?(i===e.s.charCodeAt(e.p+1)&&i===e.s.charCodeAt(e.p+2)&&H.x("illega\
l quoted key: multiline strings are not allowed",e),o.push(Tr(e)),r=2,e.p--):i===32||i===9?r===1&&(o.push(e.s.slice(s,e.p)),r=2):r===2||i<48&&i!==45||i>57&&i<65||
i>90&&i<97&&i!==95||i>122?H.x("illegal character in key",e):r||(r=1,s=e.p)}while(i=e.s.charCodeAt(++e.p));H.x("incomplete key-value: cannot find end of key",e,n)}
function Oc(e){let t=e.p++,n=Object.create(null),r=new Set,o;for(;e.p<e.s.length;){if(Kt(e),(o=e.s.charCodeAt(e.p))===125)return e.p++,n;let s,i=n,c=!1,a=e.p,f=kr(
e);for(let u=0;u<f.length;u++){u&&(i=c?i[s]:i[s]=Object.create(null)),s=f[u],(c=Object.hasOwn(i,s))&&(typeof i[s]!="object"||r.has(i[s]))&&H.x("trying to redefi\
ne an already defined value",e,a);let d=s==="__proto__";if(e.uk&&(d||s==="constructor")){i=e.uk!==1&&H.x("document contains an unsafe property",e,a);break}!c&&d&&
Object.defineProperty(i,s,{enumerable:!0,configurable:!0,writable:!0})}c&&H.x("trying to redefine an already defined value",e,a),Kt(e,!0,!0);let l=Mn(e,125);if(i&&
typeof(i[s]=l)=="object"&&r.add(l),Kt(e),(o=e.s.charCodeAt(e.p++))===125)return n;o!==44&&H.x("expected comma or end of structure",e,e.p-1)}H.x("unfinished tabl\
e",e,t)}function kc(e){let t=e.p++,n=[],r;for(;e.p<e.s.length;){if(Kt(e),(r=e.s.charCodeAt(e.p))===93)return e.p++,n;if(n.push(Mn(e,93)),Kt(e),(r=e.s.charCodeAt(
e.p++))===93)return n;r!==44&&H.x("expected comma or end of structure",e,e.p-1)}H.x("unfinished array",e,t)}function Ic(e,t,n,r,o){let s=n,i=r,c,a=!1,f;for(let l=0;l<t.length;l++){if(l){if(s=a?s[c]:s[c]=Object.create(null),i=(f=i[c]).c,o===0&&(f.t===1||f.t===2))return null;
if(f.t===2){let u=s.length-1;s=s[u],i=i[u].c}}if(c=t[l],(a=Object.hasOwn(s,c))&&i[c]?.t===0&&i[c]?.d)return null;if(!a){let u=c==="__proto__";if(e.uk&&(u||c==="\
constructor"))return!1;u&&(Object.defineProperty(s,c,{enumerable:!0,configurable:!0,writable:!0}),Object.defineProperty(i,c,{enumerable:!0,configurable:!0,writable:!0})),
i[c]={t:l<t.length-1&&o===2?3:o,d:!1,i:0,c:Object.create(null)}}}if(f=i[c],f.t!==o&&!(o===1&&f.t===3)||(o===2&&(f.d||(f.d=!0,s[c]=[]),s[c].push(s=Object.create(
null)),f.c[f.i++]=f={t:1,d:!1,i:0,c:Object.create(null)}),f.d))return null;if(f.d=!0,o===1)s=a?s[c]:s[c]=Object.create(null);else if(o===0&&a)return null;return[
c,s,f.c]}function Nc(e,t,n){(t===null||e.uk===2)&&H.x(t===null?"trying to redefine an already defined table or value":"document contains an unsafe property",e,n)}
function os(e,t={}){let n={s:e,p:0,d:t.maxDepth??1e3,bi:t.integersAsBigInt??!1,ld:t.useLegacyDate??!0,uk:t.unsafeKeyBehaviour==="throw"?2:t.unsafeKeyBehaviour===
"drop"?1:0},r=Object.create(null),o=Object.create(null),s,i=!1,c=r,a=o;for(e.charCodeAt(0)===65279&&n.p++,Kt(n);n.p<e.length;){if(e.charCodeAt(n.p)===91){let f=e.
charCodeAt(++n.p)===91;s=n.p+=+f,i=!1;let l=kr(n,93);f&&(e.charCodeAt(n.p)!==93&&H.x("expected end of table array declaration",n),n.p++);let u=Ic(n,l,r,o,f?2:1);
u?(a=u[2],c=u[1]):(Nc(n,u,s),i=!0)}else{s=n.p;let f=kr(n),l=Ic(n,f,c,a,0);!l&&!i&&Nc(n,l,s),Kt(n,!0,!0);let u=Mn(n,void 0);l&&!i&&(l[1][l[0]]=u)}Kt(n,!0),n.p<e.
length&&(s=e.charCodeAt(n.p))!==10&&(s!==13||e.charCodeAt(n.p+1)!==10)&&H.x("each key-value declaration must be followed by an end-of-line",n),Kt(n)}return r}var Lh=!!"".isWellFormed;var Nl=1<<20,Uc=({hostname:e})=>/^(localhost|127(\.\d+){3}|\[::1\]|\[::ffff:7f..:\w+\])$/.test(e),Rc=e=>e.startsWith("http:")&&!Uc(new URL(e));function is(e){let t=String(
e).trim(),n=!t.includes("://"),r;try{r=new URL(n?"https://"+t:t),n&&Uc(r)&&(r=new URL("http://"+t))}catch{r=null}if(!r||!/^https?:$/.test(r.protocol)||r.username||
r.password||r.search||r.hash)throw new TypeError("the address of a node is host:port, or an http or https URL without a user or a query");return r.origin+r.pathname.
replace(/\/+$/,"")}function ss(e,t,n){if(typeof e!="string"||e.length!==t||/[^0-9a-f]/i.test(e))throw new TypeError(`cluster.toml: ${n} does not have ${t} hexad\
ecimal digits`);return e.toLowerCase()}function cs(e){return typeof e=="string"?e.replace(/^\uFEFF/,""):new TextDecoder(e[0]===255?"utf-16le":e[0]===254?"utf-16\
be":"utf-8").decode(e)}function Lc(e){if(e.length>Nl)throw new TypeError("cluster.toml is too large");let t;try{t=os(cs(e))}catch(r){throw new TypeError(`cluste\
r is not the text of a cluster.toml: ${r.message.split(`
`)[0]}`)}let n=Array.isArray(t.node)?t.node:[];return{id:ss(t.cluster,64,"cluster"),key:ss(t.group?.commitments?.[0],192,"the first of group.commitments"),size:n.
length,addresses:n.filter(r=>r.api).map(r=>({url:is(r.api),key:ss(r.new_key||r.key,64,"a node's key")}))}}var Dt=class extends Error{name="Refused";constructor(t,{status:n,code:r,first:o}){super(t),this.status=n,this.code=r,this.first=o}},pe=class extends Error{name="\
Unknown";constructor(t,n,{status:r=0,code:o=""}={}){super(`${t} may or may not be in the log: ${n}`),this.id=t,this.status=r,this.code=o}},je=class extends Error{name="\
Unavailable"},Ul=[408,425,429,502,503,504,507],K=class extends Error{constructor(t,{status:n=0,code:r="",first:o,retryAt:s=0,passing:i,unsent:c=!1}={}){super(t),
this.status=n,this.code=r,this.first=o,this.retryAt=s,this.passing=i??(n===0||Ul.includes(n)||r==="uncertified"),this.unsent=c}get refusal(){return this.status>=
300&&this.status<500&&(!this.passing||this.status===429)||this.status===501}},_t=e=>new K(`its answer is not valid: ${e}`,{passing:!1}),ke=(e,t)=>e instanceof K&&
e.status===t,Hn=e=>ke(e,404)&&e.code==="not_found";var Rl=64,Ll=4,Cl=1<<18,Dl=65536,ql=500,dt=()=>performance.now(),Dc=({url:e})=>({async send(t,{headers:n,body:r,signal:o}){let s=await fetch(e+t,{method:r?"POST":
"GET",headers:n,body:r,signal:o,redirect:"error",cache:"no-store"}),i=s.body?.getReader();return{status:s.status,header:c=>s.headers.get(c)??"",read:async()=>(await i?.
read())?.value}}}),Pn=class e{#t=new Set;#e=!1;constructor(t,n){this.deadline=dt()+t,this.signal=n}get left(){return this.#e||this.signal?.aborted?0:Math.max(0,
this.deadline-dt())}within(t){return new e(Math.min(t,this.left),this.signal)}stop=()=>{this.#e=!0;for(let t of this.#t)t()};wait(t,n){let r,o;return new Promise(
(s,i)=>{this.#t.add(r=()=>s(void 0)),this.signal?.addEventListener("abort",this.stop),o=setTimeout(r,Math.max(0,Math.min(t,this.left,2**31-1))),n?.then(c=>s({value:c}),
i)}).finally(()=>{clearTimeout(o),this.#t.delete(r),this.#t.size===0&&this.signal?.removeEventListener("abort",this.stop)})}},dn=class{#t=new AbortController;#e;#n;#r=!1;#s="";#o;#c;constructor(t,n){
this.#e=t,this.#o=this.#c=n}renew(){this.#o=this.#c}async#a(t){let n=dt(),r;try{r=await this.#e.wait(this.#o,t)}catch(o){let{message:s,unsent:i,untrusted:c}=o;throw new K(
this.#i(c?`its certificate is not trusted: ${s}`:s),{unsent:i,passing:!c})}if(!r)throw new K("it does not answer in time",{code:"silent"});return this.#o-=dt()-
n,r.value}#i(t){return typeof t!="string"?"":(this.#s?t.replaceAll(this.#s,"[token]"):t).slice(0,ql).replace(/[\p{Cc}\p{Cf}]/gu," ")}async open(t,n,r){this.#s=r.
headers.Authorization?.slice(7)??"",this.#o+=(r.body?.length??0)/Rl;let o=this.#n=await this.#a(t.send(n,{...r,signal:this.#t.signal}));if(o.status===200||o.status===
202)return o;let s=o.header("retry-after"),i=/^\d+$/.test(s)?1e3*Number(s):Date.parse(s)-Date.now();throw this.failure(o.status,await this.json(Dl).catch(()=>null),
dt()+(i||0))}failure(t,n,r){let o=this.#i(n?.error),s=this.#i(n?.hint),i=this.#i(n?.code)||(o&&t===404?"not_found":""),c=Number.isSafeInteger(n?.first)?n.first:
void 0;return new K((o||`HTTP status ${t}`)+(s&&` (${s})`),{status:t,code:i,first:c,retryAt:r})}async read(){let t=await this.#a(this.#n.read());return t?this.#o=
Math.min(this.#c,this.#o+t.length/Ll):this.#r=!0,t}async json(t){let n=new TextDecoder,r="",o=0;for(let s;s=await this.read();r+=n.decode(s,{stream:!0}))if((o+=
s.length)>t)throw _t(`it has more than ${t} bytes`);return Cc(r)}async*events(t){let n=new TextDecoder,r="",o="",s="",i=0;for(let c;c=await this.read();)for(let[
a,f]of n.decode(c,{stream:!0}).split(`
`).entries()){if(a>0&&(r.startsWith("event:")?o=r.slice(6).trim():r.startsWith("data:")?s+=r.slice(5):(r===""||r==="\r")&&((o==="value"||o==="gap")&&(yield{name:o,
data:Cc(s)}),[o,s,i]=["","",0]),r=""),(i+=f.length+1)>t)throw _t(`an event has more than ${t} bytes`);r+=f}}close(){this.#r||this.#t.abort()}};function Cc(e){for(let t=0,
n=/[,[{]/g;n.test(e);)if(++t>Cl)throw _t("it has too many elements");try{return JSON.parse(e)}catch{throw _t("it is not JSON")}}function Ot(e,t){try{return t(new nt(
e))}catch(n){throw n instanceof it?_t(n.reason):n}}function Ir(e){if(typeof e!="string"&&!(e instanceof Uint8Array))throw new TypeError("a value is a string or \
a Uint8Array");if(e.length===0)throw new TypeError("a value has at least one byte");return M(e)}var Ie=5e3,as=1e3,Ml=1e3,us=32,Hl=1e3,qc=1<<20,Mc=8<<20,Hc=3,Pl=50,$l=2e3,Zl=e=>({cluster:Z(e.hex("cluster",32)),size:e.integer("nodes"),ready:e.flag("ready"),height:e.
integer("height"),behind:e.integer("behind"),rules:e.integer("rules"),idTime:e.integer("id_time"),maxValue:e.integer("max_value")}),Nr=e=>Math.max(0,Math.floor(
(e-1)/3)),Pc=e=>Math.min($l,Pl*2**e)*(.5+Math.random()/2),ls=e=>e!==void 0&&!(e instanceof K&&e.passing),Ur=e=>ls(e)?1/0:e instanceof K?e.retryAt:0;function Ne(e,t){
let n=new Map;for(let r of e){let o=t(r);n.set(o,[...n.get(o)??[],r])}return[...n.values()].sort((r,o)=>o.length-r.length)}var $n=e=>Ne([...e],([,{message:t}])=>t).
map(t=>`${t.map(([{url:n}])=>n).join(", ")}: ${t[0][1].message}`).join("; ")||"no node was asked in time",fs=e=>Ne([...e].filter(t=>t instanceof K).filter(t=>t.
refusal),t=>t.status)[0]??[],Rr=class{all;#t=0;#e;#n;#r;#s=!1;constructor(t,n,{id:r,key:o,size:s=0,token:i,timeout:c}){this.all=Ne(t,({url:a})=>a).map(([a])=>({
url:a.url,link:n(a),came:-1/0})),this.#e=i?{Authorization:"Bearer "+i}:{},this.#n=s,this.id=r,this.key=o,this.timeout=c,this.several=this.all.length>1,this.liars=
Math.min(this.all.length-1,Math.max(1,Nr(this.all.length))),this.most=Math.max(this.all.length-this.liars,this.liars+1)}get needed(){let t=this.all.map(n=>n.status?.
size??0).sort((n,r)=>r-n);return this.several?1+Math.max(this.liars,Nr(this.#n),Nr(t[Nr(t.length)])):1}call({signal:t,follow:n}){return new Pn(n?1/0:this.timeout,
t)}patience(t){return Math.ceil(this.several?Math.min(Ie,Math.max(t.left/4,400)):Math.min(2*Ie,t.left))}headers(t){return{...this.#e,...this.id&&{"Abad-Cluster":this.
id},...t}}async request(t,n,r,o,{body:s,headers:i,wait:c=0}={}){let a=new dn(n,c+this.patience(n)+(r.includes("fresh=true")?Ml:0));try{let{status:f}=await a.open(
t.link,r,{body:s,headers:this.headers(i)}),l=await a.json(o);if(f===202)throw new K("it is not in a block yet");return l}finally{a.close()}}status=async(t,n,r)=>{
let o=await this.request(t,n,"/v1/status"+(r?"?fresh=true":""),qc),s=Ot(o,Zl);if(s.size===0)throw new K("it is not a node of abad",{passing:!1});return{document:o,
status:s}};async#o(t){try{let{document:n,status:r}=await this.status(t,new Pn(4*Ie));[t.status,t.follower,t.failure]=[r,n.node===-1,void 0]}catch(n){t.failure=n,
t.link.leave?.()}t.status?.ready===!1&&t.link.leave?.(),[t.came,t.asking]=[dt(),void 0]}async survey(t){let n=dt(),r=n+this.patience(t),o=s=>s.came>n-as;for(let s of this.
all.filter(i=>i.came<n-as/2))s.asking??=o(s)?new Promise(i=>setTimeout(i)).then(()=>this.#o(s)):this.#o(s);for(;;){let s=this.all.filter(l=>o(l)&&!l.failure),i=Ne(
s,l=>l.status?.cluster),c=this.all.filter(l=>l.asking&&!o(l)&&(s.length===0||l.failure?.code!=="silent")),f=(s.length>=this.most&&(this.id||i.length===1)?c.some(
l=>l.came<0)?Math.min(r,n+as):0:r)-dt();if(c.length===0||f<=0||t.left===0)return this.id||await this.#c(i,t),s;await t.wait(f,Promise.race(c.map(l=>l.asking)))}}async#c(t,n){
let{key:r}=this,o=t.flat();if(r&&t.length>1){let i=await Promise.all(o.map(c=>this.request(c,n,"/v1/eras",Mc).then(a=>Oo(r,a)).catch(()=>null)));t=Ne(o.filter((c,a)=>i[a]),
c=>c.status?.cluster)}let s=t[0]?.length>(t[1]?.length??0)?t[0]:[];for(let i of o)s.includes(i)||(i.failure=new K("the addresses belong to different clusters",{
status:412,code:"other_cluster"}));s.length>=this.needed&&(this.id??=s[0].status?.cluster)}async#a(t,n,r,o){try{if(t.failure||!t.status)throw new K(t.failure?.message??
"it does not answer in time",{...t.failure,unsent:!0});let s=await r(t);return n.delete(t),{value:s}}catch(s){if(!(s instanceof K||s instanceof it))throw s;return(o.
left>0||!n.has(t))&&n.set(t,s),o.left>0&&s instanceof K&&!s.unsent&&(s.status===0||s.status>=500)&&t.link.leave?.(),null}}leave(t){this.all[this.#t]===t&&(this.#t=
(this.#t+1)%this.all.length)}#i(t){let n=t.map(o=>o.status?.height??0).sort((o,s)=>s-o)[this.liars]??0,r=({status:o})=>+(!o?.ready||o.height+us<n);return[...this.
all.slice(this.#t),...this.all.slice(0,this.#t)].sort((o,s)=>r(o)-r(s))}get#f(){let[{link:t,status:n,failure:r}]=this.all;return!this.several&&!t.hasChoice?.()&&
!r&&n!==void 0&&n.cluster===this.id}async tour(t,n,{verdict:r=s=>this.#l(t,s),surveyed:o=!1}={}){let s=new Map;for(let i=0;t.left>0;i++){let c=o||i>0||!this.#f?
await this.survey(t):this.all,a=dt();for(let l of this.#i(c)){if(Ur(s.get(l))>dt()||t.left===0&&!l.failure)continue;let u=await this.#a(l,s,()=>n(l,c),t);if(u)return this.#t=
this.all.indexOf(l),u.value;this.leave(l)}let f=Math.min(...this.all.map(l=>Ur(s.get(l))));if(f>=t.deadline||[...s.values()].filter(ls).length>=this.most)break;
await t.wait(Math.max(f,a+Pc(i))-dt())}throw r(s)}#l(t,n,r=""){if(t.signal?.aborted)return t.signal.reason;let o=fs(n.values());return o.length>=Math.min(this.needed,
this.all.length)?new Dt($n(n),o[0]):[...n.values()].find(s=>s instanceof it)??new je(n.size>0||!r?(r&&r+": ")+$n(n):r)}async#u(t,n,{size:r,entry:o}){let{rules:s=0,
maxValue:i=0}=t.status??{};if(t.follower)throw new K("it is a read-only follower",{status:403,code:"read_only"});if(o&&s<Hc)throw new K(`this cluster has no top\
ics, which need protocol version ${Hc}`,{status:501,code:"no_topics"});if(i>0&&r>i)throw new K(`the write is too large: ${r} bytes, and the limit is ${i}`,{status:413,
code:"too_large"});!this.#e.Authorization||this.#s||await this.request(t,n,"/v1/values",qc,{body:new Uint8Array,headers:{"Content-Type":"application/octet-strea\
m"}}).catch(c=>{if(!c.status||c.status===401||c.status===403)throw c;this.#s||=c.status===422})}write(t,n,r,o){let s=!1,i=!1;return this.tour(t,async(c,a)=>(this.
several&&await this.#u(c,t,r),o(c,a).catch(f=>{throw f.unsent||([s,i]=[!0,i||!f.refusal]),f.status===403&&(this.#s=!1),f})),{surveyed:!0,verdict:c=>{let a=[...c.
values()].filter(h=>h instanceof K).filter(h=>h.status>0),f=a.filter(h=>!["read_only","other_cluster"].includes(h.code)),l=fs(f)[0]??fs(a)[0];if(!s)return t.signal?.
aborted?t.signal.reason:new Dt($n(c),l??{status:0,code:"unreachable"});let u=r.entry&&a.filter(h=>h.code==="bad_entry").length>=this.needed;return l&&(this.several?
u:!i&&l.status!==410)?new Dt($n(c),l):new pe(n(),$n(c),l??a[0])}})}async canvass(t,n,r){this.#f||await this.survey(t);let o=new Map,s=new Map,i=t.within(1/0),c=()=>this.
all.filter(l=>s.has(l)||!ls(o.get(l))).length>=this.needed,a;if(await Promise.all(this.all.map(async l=>{for(let u=0;i.left>0&&c()&&Ur(o.get(l))<i.deadline;u++){
if(u>0&&await i.wait(Math.max(Ur(o.get(l))-dt(),Pc(u))),u>0&&await this.survey(i),i.left===0||s.has(l)&&s.size<this.needed)continue;let d=t.within(1/0),h=this.#a(
l,o,()=>n(l,d),d);if(!await i.wait(1/0,h)&&a!==void 0&&!l.straggling)return this.#d(l,d,h);d.stop();let p=await h;p&&s.set(l,p.value),p&&s.size>=this.needed&&(a??=
r([...s.values()],this.needed)),(a!==void 0||!c())&&i.stop()}})).finally(i.stop),a!==void 0)return a;let f=this.needed>this.all.length?`the client knows only ${this.
all.length}`:`${s.size} have answered`;throw this.#l(t,o,`${this.needed} nodes must agree, and ${f}`)}#d(t,n,r){t.straggling=!0,n.wait(Hl,r).catch(()=>{}).then(
()=>{n.stop(),t.straggling=!1})}confirm(t,n,r=JSON.stringify){return this.canvass(t,n,(o,s)=>Ne(o,r).find(i=>i.length>=s)).then(o=>o[0])}freshHeight(t){let n=new Map;
return this.canvass(t,async(r,o)=>{let{height:s}=(await this.status(r,o,!0)).status;return n.has(r)||n.set(r,s),s},(r,o)=>{let s=[...n.values()].sort((i,c)=>i-c)[o-
1];return r.filter(i=>i>=s).length>=o?s:void 0})}async confirmedID(t){return await this.survey(t),this.id??=await this.confirm(t,async(n,r)=>(await this.status(
n,r)).status.cluster)}async confirmedKey(t){let n=this.#r;if(this.key||n&&dt()-n.came<2*Ie)return this.key??n?.key;let r=async(s,i)=>Ot(await this.request(s,i,"\
/v1/eras",Mc),c=>Z(c.hex("key",96))),o=await(n?this.confirm(t.within(this.patience(t)),r).catch(()=>n.key):this.confirm(t,r));return this.#r={key:o,came:dt()},o}};var $c=0xfff000000000,Gl=2**36-1,hn=e=>crypto.getRandomValues(new Uint8Array(e));function Zc(e,t){return e[6]=t<<4|e[6]&15,e[8]=128|e[8]&63,Z(e.subarray(0,16))}
function ds(e){let t=typeof e=="string"?e.replace(/^"(.*)"$/,"$1"):"";if(!/^[ -~]{1,128}$/.test(t))throw new TypeError("an id has 1 to 128 printable ASCII chara\
cters");return/^([0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$/i.test(t)?t.replaceAll("-","").toLowerCase():Zc(F("abad/key/v1",t),8)}function hs(e,t){
let n=f=>f.sort((l,u)=>u-l),r=e.length>2*t,o=n(e.flatMap(({status:f})=>f&&f.rules>=2&&!f.idTime?[f.height+f.behind]:[])),s=n(e.map(({status:f,came:l})=>f?.idTime?
f.idTime+dt()-l:Date.now())),c=o.length>t&&(r||o[0]<=o[t]+us)?$c+Math.min(o[t],Gl):Math.min(r?s[s.length>>1]:Date.now(),$c-1),a=hn(16);return a.set(Qt(Math.floor(
c)).subarray(2)),Zc(a,7)}var ps=16<<20,Fl=12<<20,zl=45e3,Vl=16384,kt=({block:e,index:t})=>`${e}.${t}`;function Cr(e){let[,t,n=0]=/^(\d{1,15})(?:\.(\d{1,15}))?$/.exec(typeof e=="object"?
kt(e):String(e))??[];if(!t)throw new TypeError('a position is like "12.3", 12 or {block: 12, index: 3}');return{block:Number(t),index:Number(n)}}var Lr=(e,t)=>e.
block-t.block||e.index-t.index,Gc=({block:e,index:t})=>({block:e,index:t+1}),Dr=e=>({block:e.integer("block"),index:e.integer("index"),id:Z(e.hex("id",16)),value:e.
base64("value"),type:e.string("type"),sealed:e.string("sealed"),text:e.any("text")===null?W:e.base64("text")});function Fc(e,t){if(Lr(t,e)!==0&&(t.block<=e.block||
t.index!==0))throw _t(`it has ${kt(t)} in place of ${kt(e)}`);return Gc(t)}async function zc(e,t,n,r,o){return Ot(await e.request(t,n,`/v1/log?from=${kt(r)}&rec\
ords=true${o?"&fresh=true":""}`,ps),s=>{if(!/^\d{1,15}\.\d{1,15}$/.test(s.string("next")))throw _t("next is no position");let i=s.array("values").map(f=>Dr(new nt(
f))),c=Cr(s.string("next")),a=c.block>s.integer("height");if(Lr(c,i.reduce(Fc,r))<0||Lr(c,r)===0&&!a)throw _t(`the page continues at ${kt(c)}`);return{entries:i,
next:c,end:a}})}function Kl(e,t,n,r){let o=n.block>r?n:{block:r+1,index:0};return e.canvass(t,async(s,i)=>{let c=await zc(e,s,i,n,!0),a=c.entries.filter(u=>u.block<=
r),f=c.next.block>r?o:c.next,l=a.map(u=>JSON.stringify([u.block,u.index,u.id,u.type,u.sealed,Z(F(u.value)),u.text.length>0&&Z(F(u.text))]));return{entries:a,next:f,
names:[...l,kt(f)]}},(s,i)=>{for(let c=0,a=s;;c++){let f=Ne(a,d=>d.names[c])[0],{entries:l,next:u}=f[0];if(f.length<i)return c===0?void 0:{entries:l.slice(0,c),
next:Gc(l[c-1]),end:!1};if(c===l.length)return{entries:l,next:u,end:u.block>r};a=f}})}async function*Vc(e,{from:t=1,follow:n=!1,fresh:r=!1,signal:o}){let s=Cr(t),
i;s.block===0&&(s={block:1,index:0});let c=r&&e.several?await e.freshHeight(e.call({signal:o})):null;for(let a=n&&!r;!a;){let f=e.call({signal:o}),l=await(c===null?
e.tour(f,u=>zc(e,u,f,s,r)):Kl(e,f,s,c));yield*l.entries.filter(u=>!u.type),[s,a,i]=[l.next,l.end,l.entries.at(-1)??i]}n&&(yield*jl(e,e.call({signal:o,follow:n}),
s,i))}async function*jl(e,t,n,r){let o=e.several?Ie:zl,s=!1;async function*i(c,a){let f=new dn(t,o);try{await f.open(c.link,`/v1/log/stream?from=${kt(a??n)}&rec\
ords=true`,{headers:e.headers()});for await(let{name:l,data:u}of f.events(Fl)){if(l==="gap")throw f.failure(410,u);let d=Ot(u,Dr);if(a){if(Lr(d,a)!==0||d.id!==a.
id)throw new K(`its log is not the one that was read up to ${kt(a)}`,{status:412,code:"other_log"});a=void 0;continue}[n,r]=[Fc(n,d),{...d}],f.renew(),yield d}throw new K(
"the stream has ended")}catch(l){if(s=!a&&l instanceof K&&l.code==="silent",a&&ke(l,410))return yield*i(c);throw Hn(l)&&r?new K("it is behind"):l}finally{f.close()}}
for(;;){let{node:c,entries:a,first:f}=await e.tour(t,async l=>{let u=i(l,s&&r&&r.value.length>Vl?void 0:r);return{node:l,entries:u,first:(await u.next()).value}});
try{for(let l=f;;l=(await a.next()).value)l.type||(yield l)}catch(l){if(!(l instanceof K))throw l;e.leave(c)}finally{await a.return(void 0)}}}var Yl=24<<20,Xl=4096;function ms(e,t){if(t!==void 0&&!(Number.isSafeInteger(t)&&Number(t)>=0))throw new TypeError(`${e} is not an integer from 0 on`)}var Wl=e=>({
topic:e.string("topic"),digest:Z(e.hex("digest",32)),outcome:e.string("outcome"),number:e.integer("number"),count:e.integer("count"),block:e.integer("block"),index:e.
integer("index"),time:new Date(e.integer("time"))});function Kc(e){throw e instanceof je?new Dt(e.message,{status:0,code:"unreachable"}):e}var qr=class{#t;constructor(t,n){
if(typeof n!="string"||!hr(n))throw new TypeError('the name of a topic has up to 255 of a-z 0-9 / . - _ @ : +, and no part is empty, "." or ".."');this.#t=t,this.
name=n}async append(t,n,{ifCount:r,...o}={}){return ms("ifCount",r),this.#e(Ir(t),n,r===void 0?"":`if-count ${r}
`,"appended",o)}async setWriters(t,n,{owner:r=n.publicKey,ifVersion:o,...s}={}){ms("ifVersion",o);let i=t==="anybody",c={owner:Ft(r).text,anybody:i,writers:i?[]:
[...new Set(t.map(a=>Ft(a).text))]};if(!pr(c))throw new TypeError("a policy has an owner and up to 100 writers");return o??=(await this.policy({fresh:!0,signal:s.
signal}).catch(Kc))?.version??0,this.#e(M(ze(c)),n,`if-version ${o}
`,"changed",s)}async#e(t,n,r,o,{id:s=Z(hn(16)),signal:i}){if(!/^[\w-]{1,64}$/.test(s))throw new TypeError("the id of an entry has 1 to 64 of a-z A-Z 0-9 - _");let c=this.#t,
a=c.call({signal:i}),f=Ft(n?.publicKey).bytes,l=M(`abad-entry/v1
cluster ${await c.confirmedID(a).catch(Kc)}
topic ${this.name}
nonce ${s}
${r}
`,t),u=M(Uint8Array.of(255),"abad-entry",f,await n.sign(Do(l)),l),d=Ee(u),h=Z(F(f,l)),p=async(b,w,g)=>{let E=c.patience(w),S=M(JSON.stringify({entries:[d],after:g})),
O=await c.request(b,w,`/v1/topics?timeout=${E}ms`,Xl,{body:S,wait:E,headers:{"Content-Type":"application/json"}}),_=Ot(O,U=>Wl(new nt(U.array("receipts")[0])));
if(_.outcome==="pending")throw new K("it is not in a block yet");if(_.topic!==this.name||_.digest!==h||![o,"not_allowed","condition_failed"].includes(_.outcome))
throw _t("the receipt is not one for this entry");return _},m=await c.write(a,()=>s,{size:u.length,entry:!0},async b=>{let w=await p(b,a);return!c.several||!r&&
w.outcome===o?w:c.confirm(a.within(2*c.patience(a)),(g,E)=>p(g,E,w.block)).catch(g=>{throw c.needed>c.all.length?new pe(s,g.message):new K(`its receipt is not c\
onfirmed: ${g.message}`)})});if(m.outcome===o)return m;let y=m.outcome==="not_allowed"?"this key is not allowed to write":"the condition failed";throw new Dt(`${y}\
: the count of the topic "${this.name}" is ${m.count}`,{status:409,code:m.outcome})}async*entries({follow:t,fresh:n,signal:r,from:o,since:s,last:i,offset:c,writer:a,
changes:f}={}){for await(let{page:l}of this.#n({from:o,since:s,last:i,offset:c,writer:a,changes:f},{follow:t,fresh:n,signal:r}))yield*l.entries}async last(t={}){
for await(let{page:n}of this.#n({last:1},t))return n.entries[0]??null;return null}async policy(t={}){for await(let{page:n}of this.#n({changes:!0,last:1},t)){let{
policy:r}=n.entries[0]??{};if(r)return{...r,version:n.count}}return null}async prove({fresh:t,signal:n}={}){let r=await this.#t.confirmedKey(this.#t.call({signal:n})),
o=[],s=0;for(let i of[!1,!0])for await(let{page:c,document:a}of this.#n({changes:i},{fresh:t&&!i,signal:n,key:r,least:s}))o.push(a),s=c.height;return Mo(r,o),o}async*#n(t,{
follow:n,fresh:r,signal:o,key:s,least:i=0}){for(let l of["from","last","offset"])ms(l,t[l]);let c=this.#t,a=c.call({signal:o});s??=c.key||c.several?await c.confirmedKey(
a):void 0;let f=new Ve(s??null,{...t,topic:this.name});r&&c.several&&(i=await c.freshHeight(a)),r&&=!c.several;for(let l=!1;n||!l;){let u=c.call({signal:o,follow:n}),
d=await this.#r(u,f,{proof:!!s,height:i,fresh:r,wait:l?Ie:0});r&&([r,i]=[!1,d.page.height]),yield d,l&&d.page.entries.length===0&&(c.leave(d.node),await u.wait(
50)),l=d.page.end}}#r(t,n,{proof:r,height:o,fresh:s,wait:i}){let c=this.#t,{topic:a,since:f,...l}=n.query,u=Object.entries({...l,since:f&&new Date(f).toISOString(),
proof:r,height:o,fresh:s,wait:i&&i+"ms"}).filter(([,m])=>m),d=`/v1/topics/${a}?${new URLSearchParams(u.map(([m,y])=>[m,String(y)]))}`,h=new Map,p=0;return c.tour(
t,async m=>{let y=await c.request(m,t,d,Yl,{wait:i}),b=kn(y);if(A(!c.id||b.cluster===c.id,"block","the page is of another cluster"),b.height<o||b.count<n.count)
throw new K("it is behind");let w=b.entries.findIndex(E=>E.pruned),g=h.get(m)??0;if(w>=0&&c.several&&!b.changes&&(g===0||g===1&&w<p))throw h.set(m,g+1),p=Math.max(
p,w),new K("it has pruned the values of some entries");return{node:m,document:y,page:n.check(y)}})}};var jc=40<<20,Yc=4096,bs=e=>({block:e.integer("block"),index:e.integer("index"),id:Z(e.hex("id",16))});function Ql(e){try{return Z(Ln(e).id)}catch(t){if(!(t instanceof
Ct))throw t;return}}var gs=class{#t;constructor({cluster:t,urls:n,key:r,token:o,timeout:s=6e4},i=Dc){let c=t===void 0?void 0:Lc(t),a=n?.map(is).map(f=>c?.addresses.
find(l=>l.url===f)??{url:f})??c?.addresses;if(!a?.length)throw new TypeError("a client needs urls, or a cluster.toml whose nodes have an api");if(!/^[!-~]*$/.test(
o=o?.trim()??""))throw new TypeError("the token has spaces, or characters that are not printable ASCII");if(o&&a.some(({url:f})=>Rc(f)))throw new TypeError("a t\
oken requires https: over http, anyone on the network path could read it");if(!(s>0))throw new TypeError("timeout is a positive number of milliseconds");r??=c?.
key,this.key=r===void 0?void 0:st(r).hex,this.#t=new Rr(a,i,{...c,key:this.key,token:o,timeout:s})}status(t={}){let n=this.#t,r=n.call(t);return n.tour(r,async o=>(await n.
status(o,r)).document)}newId(t={}){return this.#t.tour(this.#t.call(t),async(n,r)=>hs(r,this.#t.liars),{surveyed:!0})}async submit(t,{id:n,signal:r}={}){let o=this.#t,
s=o.call({signal:r}),i=Ir(t),c=new Set,a=n===void 0?Ql(i)??"":ds(n),f=async(l,u)=>{let d=o.patience(s),h={"Content-Type":"application/octet-stream","Idempotency\
-Key":a,...u},p=Ot(await o.request(l,s,`/v1/values?timeout=${d}ms`,Yc,{body:i,headers:h,wait:d}),bs);if(p.id!==a||p.block===0)throw _t("the receipt is not one f\
or this value");return p};return o.write(s,()=>a,{size:i.length},async(l,u)=>{a||=hs(u,o.liars);try{return await f(l)}catch(d){if(ke(d,409)&&n===void 0)return f(
l,{"Abad-Own-Id":"true"}).catch(h=>{throw h.unsent&&o.several&&(h.unsent=!1),h});if(ke(d,409)&&o.several&&(await Promise.all(o.all.map(p=>p===l?"other":this.#e(
p,s,a,i)))).filter(p=>p==="other").length>o.liars)throw new pe(a,d.message,d);if(ke(d,410)){let h=await this.#e(l,s,a,i);if(typeof h=="object")return h;if(h==="\
absent"&&c.add(l).size>=o.needed)throw new Dt("the id has expired, and the log does not have the value: use a new id",d)}throw d}})}async#e(t,n,r,o){let s;try{s=
Ot(await this.#n(t,n,`/v1/values/${r}`,Yc),bs);let i=Ot(await this.#t.request(t,n,`/v1/log/${kt(s)}`,ps),Dr);return i.id!==r?"unsure":G(i.value,o)?{...s,id:r}:"\
other"}catch(i){return!s&&Hn(i)?"absent":"unsure"}}#n(t,n,r,o){return this.#t.request(t,n,r+"?fresh=true",o).catch(s=>{if(!ke(s,400))throw s;return this.#t.request(
t,n,r,o)})}async get(t,n={}){return(await this.#r(t,this.key,this.#t.call(n),n.fresh))?.entry??null}async prove(t,n={}){let r=this.#t.call(n);return(await this.#r(
t,await this.#t.confirmedKey(r),r,n.fresh))?.document??null}#r(t,n,r,o){let s=this.#t,i=typeof t=="object"&&t!==null&&kt(Cr(t)),c=i?"":ds(t),a=i?`/v1/log/${i}/p\
roof`:`/v1/values/${c}/proof`,f=d=>d.then(h=>{let p=n?es(n,h):Ot(h,m=>({...bs(m),value:m.base64("value")}));return A(i?kt(p)===i:p.id===c,"value","the proof is \
of another value"),A(!i||!("indexProved"in p)||p.indexProved,"index","only the block is proved, and not the index"),{document:h,entry:p}},h=>Hn(h)?null:Promise.
reject(h)),l=(d,h)=>f(s.request(d,h,a+(o?"?fresh=true":""),jc));if(o&&!n)return s.confirm(r,l,d=>d?kt(d.entry)+Z(F(d.entry.id,d.entry.value)):"");let u=new Set;
return s.tour(r,async d=>{let h=await l(d,r)??(o||!s.several?null:await f(this.#n(d,r,a,jc)));if(h||u.add(d).size>=s.needed)return h;throw new K(`it does not ha\
ve the value, which ${s.needed} nodes must confirm`,{passing:!1})})}log(t={}){return Vc(this.#t,t)}topic(t){return new qr(this.#t,t)}};var Mr="ssh-ed25519",ws="openssh-key-v1\0",ys=32,Xc="-----BEGIN OPENSSH PRIVATE KEY-----",Wc="-----END OPENSSH PRIVATE KEY-----",Jl=65536,Hr=M(ws,Rt("none","non\
e",W),Uint8Array.of(0,0,0,1)),xs=class e{#t;#e;constructor(t){this.#t=Uint8Array.from(t),this.#e=ut.getPublicKey(this.#t),this.publicKey=Lo(this.#e)}static generate(){
return new e(hn(ys))}static parse(t){let n=t.length<=Jl?cs(t):"",r=He(n.split(Xc)[1]?.split(Wc)[0].replace(/\s/g,"")??"")??W;if(!G(r.subarray(0,ws.length),M(ws)))
throw new TypeError("this is not the text of an OpenSSH private key");if(!G(r.subarray(0,Hr.length),Hr))throw new TypeError("this key has a passphrase: ssh-keyg\
en -p removes it from a copy");let o=Hr.length,s=()=>{let l=o+4<=r.length?St(r).getUint32(o):0;return r.subarray(o+=4,o+=l)},i=s();o+=12;let[c,,a]=[s(),s(),s()],
f=G(c,M(Mr))&&a.length===2*ys&&new e(a.subarray(0,ys));if(!f||!G(i,Rt(Mr,f.#e)))throw new TypeError("this key is damaged, or is not of the type ssh-ed25519");return f}export(){
let t=hn(4),n=M(t,t,Rt(Mr,this.#e,M(this.#t,this.#e),W)),r=Uint8Array.from({length:-n.length&7},(o,s)=>s+1);return`${Xc}
${Ee(M(Hr,Rt(Rt(Mr,this.#e),M(n,r)))).replace(/.{1,70}/g,`$&
`)}${Wc}
`}sign(t){return ut.sign(t,this.#t)}};export{gs as Client,it as ProofError,Dt as Refused,Ct as Shut,xs as Signer,Ve as TopicChecker,je as Unavailable,pe as Unknown,Gt as bls12_381,El as certifies,_o as encodePairing,
Tf as fingerprint,Bl as lockOf,xl as openEnvelope,yl as openValue,fr as randomScalar,Bf as ristretto255,wl as sealTo,gl as sealValue,tf as verifyAttestation,ef as verifyBeacon,
Ja as verifyDecision,Oo as verifyEras,Sl as verifyText,Mo as verifyTopic,es as verifyValue};
