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
var ie=class extends Error{name="ProofError";otherSigner=!1;constructor(e,n){super(`step ${e}: ${n}`),this.step=e,this.reason=n}};function v(t,e,n){if(!t)throw new ie(
e,n)}var zt=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function rt(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Array"}function Eo(t){if(!Number.isSafeInteger(t)||t<0)throw new Error(
"positive integer expected, got "+t)}function re(t,...e){if(!rt(t))throw new Error("Uint8Array expected");if(e.length>0&&!e.includes(t.length))throw new Error("\
Uint8Array expected of length "+e+", got length="+t.length)}function Bo(t,e=!0){if(t.destroyed)throw new Error("Hash instance has been destroyed");if(e&&t.finished)throw new Error("Hash#digest() has already been called")}
function hi(t,e){re(t);let n=e.outputLen;if(t.length<n)throw new Error("digestInto() expects output buffer of length at least "+n)}function Yt(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}function fr(t){return new DataView(t.buffer,t.byteOffset,t.byteLength)}function be(t,e){return t<<32-e|
t>>>e}var di=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Qc=Array.from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function $(t){
if(re(t),di)return t.toHex();let e="";for(let n=0;n<t.length;n++)e+=Qc[t[n]];return e}var ut={_0:48,_9:57,A:65,F:70,a:97,f:102};function ui(t){if(t>=ut._0&&t<=ut.
_9)return t-ut._0;if(t>=ut.A&&t<=ut.F)return t-(ut.A-10);if(t>=ut.a&&t<=ut.f)return t-(ut.a-10)}function Xt(t){if(typeof t!="string")throw new Error("hex string\
 expected, got "+typeof t);if(di)return Uint8Array.fromHex(t);let e=t.length,n=e/2;if(e%2)throw new Error("hex string expected, got unpadded hex of length "+e);
let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=ui(t.charCodeAt(s)),a=ui(t.charCodeAt(s+1));if(i===void 0||a===void 0){let c=t[s]+t[s+1];throw new Error(
'hex string expected, got non-hex character "'+c+'" at index '+s)}r[o]=i*16+a}return r}function ot(t){if(typeof t!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(t))}function vo(t){return typeof t=="string"&&(t=ot(t)),re(t),t}function Y(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];re(o),e+=o.length}let n=new Uint8Array(e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),
o+=s.length}return n}var cr=class{};function So(t){let e=r=>t().update(vo(r)).digest(),n=t();return e.outputLen=n.outputLen,e.blockLen=n.blockLen,e.create=()=>t(),e}function It(t=32){if(zt&&typeof zt.getRandomValues=="function")return zt.getRandomValues(new Uint8Array(t));if(zt&&typeof zt.randomBytes=="function")return Uint8Array.
from(zt.randomBytes(t));throw new Error("crypto.getRandomValues must be defined")}function ef(t,e,n,r){if(typeof t.setBigUint64=="function")return t.setBigUint64(e,n,r);let o=BigInt(32),s=BigInt(4294967295),i=Number(n>>o&s),a=Number(n&s),c=r?
4:0,f=r?0:4;t.setUint32(e+c,i,r),t.setUint32(e+f,a,r)}function pi(t,e,n){return t&e^~t&n}function mi(t,e,n){return t&e^t&n^e&n}var Nn=class extends cr{constructor(e,n,r,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=e,this.outputLen=n,this.padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),
this.view=fr(this.buffer)}update(e){Bo(this),e=vo(e),re(e);let{view:n,buffer:r,blockLen:o}=this,s=e.length;for(let i=0;i<s;){let a=Math.min(o-this.pos,s-i);if(a===
o){let c=fr(e);for(;o<=s-i;i+=o)this.process(c,i);continue}r.set(e.subarray(i,i+a),this.pos),this.pos+=a,i+=a,this.pos===o&&(this.process(n,0),this.pos=0)}return this.
length+=e.length,this.roundClean(),this}digestInto(e){Bo(this),hi(e,this),this.finished=!0;let{buffer:n,view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,Yt(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(r,0),i=0);for(let u=i;u<o;u++)n[u]=0;ef(r,o-8,BigInt(this.length*8),s),this.process(r,0);let a=fr(e),
c=this.outputLen;if(c%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let f=c/4,l=this.get();if(f>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let u=0;u<f;u++)a.setUint32(4*u,l[u],s)}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.destroy(),
r}_cloneInto(e){e||(e=new this.constructor),e.set(...this.get());let{blockLen:n,buffer:r,length:o,finished:s,destroyed:i,pos:a}=this;return e.destroyed=i,e.finished=
s,e.length=o,e.pos=a,o%n&&e.buffer.set(r),e}clone(){return this._cloneInto()}},ht=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var pe=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var lr=BigInt(4294967295),bi=BigInt(32);function tf(t,e=!1){return e?{h:Number(t&lr),l:Number(t>>bi&lr)}:{h:Number(t>>bi&lr)|0,l:Number(t&lr)|0}}function yi(t,e=!1){
let n=t.length,r=new Uint32Array(n),o=new Uint32Array(n);for(let s=0;s<n;s++){let{h:i,l:a}=tf(t[s],e);[r[s],o[s]]=[i,a]}return[r,o]}var ko=(t,e,n)=>t>>>n,Ao=(t,e,n)=>t<<32-n|e>>>n,Wt=(t,e,n)=>t>>>n|e<<32-n,Jt=(t,e,n)=>t<<32-n|e>>>n,Un=(t,e,n)=>t<<64-n|e>>>n-32,Rn=(t,e,n)=>t>>>n-32|e<<64-n;function st(t,e,n,r){let o=(e>>>0)+(r>>>0);return{h:t+n+(o/2**32|0)|0,l:o|0}}var gi=(t,e,n)=>(t>>>0)+(e>>>0)+(n>>>0),wi=(t,e,n,r)=>e+n+r+(t/2**32|0)|0,xi=(t,e,n,r)=>(t>>>
0)+(e>>>0)+(n>>>0)+(r>>>0),Ei=(t,e,n,r,o)=>e+n+r+o+(t/2**32|0)|0,Bi=(t,e,n,r,o)=>(t>>>0)+(e>>>0)+(n>>>0)+(r>>>0)+(o>>>0),vi=(t,e,n,r,o,s)=>e+n+r+o+s+(t/2**32|0)|
0;var rf=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),Nt=new Uint32Array(64),To=class extends Nn{constructor(e=32){super(64,e,8,!1),this.A=ht[0]|0,this.B=ht[1]|
0,this.C=ht[2]|0,this.D=ht[3]|0,this.E=ht[4]|0,this.F=ht[5]|0,this.G=ht[6]|0,this.H=ht[7]|0}get(){let{A:e,B:n,C:r,D:o,E:s,F:i,G:a,H:c}=this;return[e,n,r,o,s,i,a,
c]}set(e,n,r,o,s,i,a,c){this.A=e|0,this.B=n|0,this.C=r|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=a|0,this.H=c|0}process(e,n){for(let u=0;u<16;u++,n+=4)Nt[u]=e.getUint32(
n,!1);for(let u=16;u<64;u++){let h=Nt[u-15],d=Nt[u-2],p=be(h,7)^be(h,18)^h>>>3,m=be(d,17)^be(d,19)^d>>>10;Nt[u]=m+Nt[u-7]+p+Nt[u-16]|0}let{A:r,B:o,C:s,D:i,E:a,F:c,
G:f,H:l}=this;for(let u=0;u<64;u++){let h=be(a,6)^be(a,11)^be(a,25),d=l+h+pi(a,c,f)+rf[u]+Nt[u]|0,m=(be(r,2)^be(r,13)^be(r,22))+mi(r,o,s)|0;l=f,f=c,c=a,a=i+d|0,
i=s,s=o,o=r,r=d+m|0}r=r+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,a=a+this.E|0,c=c+this.F|0,f=f+this.G|0,l=l+this.H|0,this.set(r,o,s,i,a,c,f,l)}roundClean(){
Yt(Nt)}destroy(){this.set(0,0,0,0,0,0,0,0),Yt(this.buffer)}};var Si=yi(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(t=>BigInt(t))),of=Si[0],sf=Si[1],Ut=new Uint32Array(80),Rt=new Uint32Array(
80),Oo=class extends Nn{constructor(e=64){super(128,e,16,!1),this.Ah=pe[0]|0,this.Al=pe[1]|0,this.Bh=pe[2]|0,this.Bl=pe[3]|0,this.Ch=pe[4]|0,this.Cl=pe[5]|0,this.
Dh=pe[6]|0,this.Dl=pe[7]|0,this.Eh=pe[8]|0,this.El=pe[9]|0,this.Fh=pe[10]|0,this.Fl=pe[11]|0,this.Gh=pe[12]|0,this.Gl=pe[13]|0,this.Hh=pe[14]|0,this.Hl=pe[15]|0}get(){
let{Ah:e,Al:n,Bh:r,Bl:o,Ch:s,Cl:i,Dh:a,Dl:c,Eh:f,El:l,Fh:u,Fl:h,Gh:d,Gl:p,Hh:m,Hl:w}=this;return[e,n,r,o,s,i,a,c,f,l,u,h,d,p,m,w]}set(e,n,r,o,s,i,a,c,f,l,u,h,d,p,m,w){
this.Ah=e|0,this.Al=n|0,this.Bh=r|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=a|0,this.Dl=c|0,this.Eh=f|0,this.El=l|0,this.Fh=u|0,this.Fl=h|0,this.Gh=d|0,this.
Gl=p|0,this.Hh=m|0,this.Hl=w|0}process(e,n){for(let y=0;y<16;y++,n+=4)Ut[y]=e.getUint32(n),Rt[y]=e.getUint32(n+=4);for(let y=16;y<80;y++){let E=Ut[y-15]|0,k=Rt[y-
15]|0,A=Wt(E,k,1)^Wt(E,k,8)^ko(E,k,7),_=Jt(E,k,1)^Jt(E,k,8)^Ao(E,k,7),U=Ut[y-2]|0,B=Rt[y-2]|0,T=Wt(U,B,19)^Un(U,B,61)^ko(U,B,6),L=Jt(U,B,19)^Rn(U,B,61)^Ao(U,B,6),
I=xi(_,L,Rt[y-7],Rt[y-16]),x=Ei(I,A,T,Ut[y-7],Ut[y-16]);Ut[y]=x|0,Rt[y]=I|0}let{Ah:r,Al:o,Bh:s,Bl:i,Ch:a,Cl:c,Dh:f,Dl:l,Eh:u,El:h,Fh:d,Fl:p,Gh:m,Gl:w,Hh:b,Hl:g}=this;
for(let y=0;y<80;y++){let E=Wt(u,h,14)^Wt(u,h,18)^Un(u,h,41),k=Jt(u,h,14)^Jt(u,h,18)^Rn(u,h,41),A=u&d^~u&m,_=h&p^~h&w,U=Bi(g,k,_,sf[y],Rt[y]),B=vi(U,b,E,A,of[y],
Ut[y]),T=U|0,L=Wt(r,o,28)^Un(r,o,34)^Un(r,o,39),I=Jt(r,o,28)^Rn(r,o,34)^Rn(r,o,39),x=r&s^r&a^s&a,S=o&i^o&c^i&c;b=m|0,g=w|0,m=d|0,w=p|0,d=u|0,p=h|0,{h:u,l:h}=st(
f|0,l|0,B|0,T|0),f=a|0,l=c|0,a=s|0,c=i|0,s=r|0,i=o|0;let N=gi(T,I,S);r=wi(N,B,L,x),o=N|0}({h:r,l:o}=st(this.Ah|0,this.Al|0,r|0,o|0)),{h:s,l:i}=st(this.Bh|0,this.
Bl|0,s|0,i|0),{h:a,l:c}=st(this.Ch|0,this.Cl|0,a|0,c|0),{h:f,l}=st(this.Dh|0,this.Dl|0,f|0,l|0),{h:u,l:h}=st(this.Eh|0,this.El|0,u|0,h|0),{h:d,l:p}=st(this.Fh|0,
this.Fl|0,d|0,p|0),{h:m,l:w}=st(this.Gh|0,this.Gl|0,m|0,w|0),{h:b,l:g}=st(this.Hh|0,this.Hl|0,b|0,g|0),this.set(r,o,s,i,a,c,f,l,u,h,d,p,m,w,b,g)}roundClean(){Yt(
Ut,Rt)}destroy(){Yt(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var Ln=So(()=>new To);var Qt=So(()=>new Oo);var Io=BigInt(0),ur=BigInt(1);function en(t,e=""){if(typeof t!="boolean"){let n=e&&`"${e}"`;throw new Error(n+"expected boolean, got type="+typeof t)}return t}function Lt(t,e,n=""){let r=rt(
t),o=t?.length,s=e!==void 0;if(!r||s&&o!==e){let i=n&&`"${n}" `,a=s?` of length ${e}`:"",c=r?`length=${o}`:`type=${typeof t}`;throw new Error(i+"expected Uint8A\
rray"+a+", got "+c)}return t}function ki(t){if(typeof t!="string")throw new Error("hex string expected, got "+typeof t);return t===""?Io:BigInt("0x"+t)}function ye(t){return ki($(t))}function ve(t){
return re(t),ki($(Uint8Array.from(t).reverse()))}function oe(t,e){return Xt(t.toString(16).padStart(e*2,"0"))}function No(t,e){return oe(t,e).reverse()}function ne(t,e,n){let r;if(typeof e=="string")try{r=Xt(e)}catch(s){throw new Error(t+" must be hex string or Uint8Array, cause: "+s)}else if(rt(e))r=Uint8Array.
from(e);else throw new Error(t+" must be hex string or Uint8Array");let o=r.length;if(typeof n=="number"&&o!==n)throw new Error(t+" of length "+n+" expected, go\
t "+o);return r}function F(t,e){if(t.length!==e.length)return!1;let n=0;for(let r=0;r<t.length;r++)n|=t[r]^e[r];return n===0}function Uo(t){return Uint8Array.from(
t)}var _o=t=>typeof t=="bigint"&&Io<=t;function Ro(t,e,n){return _o(t)&&_o(e)&&_o(n)&&e<=t&&t<n}function hr(t,e,n,r){if(!Ro(e,n,r))throw new Error("expected valid "+
t+": "+n+" <= n < "+r+", got "+e)}function dt(t){let e;for(e=0;t>Io;t>>=ur,e+=1);return e}function Ai(t,e){return t>>BigInt(e)&ur}var Ge=t=>(ur<<BigInt(t))-ur;function Ti(t){return typeof t=="function"&&Number.isSafeInteger(t.outputLen)}function pt(t,e,n={}){if(!t||typeof t!="object")throw new Error("expected valid op\
tions object");function r(o,s,i){let a=t[o];if(i&&a===void 0)return;let c=typeof a;if(c!==s||a===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${c}`)}Object.entries(e).forEach(([o,s])=>r(o,s,!1)),Object.entries(n).forEach(([o,s])=>r(o,s,!0))}var pn=()=>{throw new Error("not implemented")};function Ct(t){
let e=new WeakMap;return(n,...r)=>{let o=e.get(n);if(o!==void 0)return o;let s=t(n,...r);return e.set(n,s),s}}var ee=new Uint8Array,q=(...t)=>Y(...t.map(e=>typeof e=="string"?ot(e):e)),Z=(...t)=>Ln(q(...t)),Ie=t=>new DataView(t.buffer,t.byteOffset,t.length);function it(t){
let e=new Uint8Array(8);return Ie(e).setBigUint64(0,BigInt(t)),e}function Ve(t){try{return Xt(t)}catch{return null}}function Le(t){let n="";for(let r=0;r<t.length;r+=
12288)n+=btoa(String.fromCharCode(...t.subarray(r,r+12288)));return n}var Oi=new Int8Array(128).fill(-1);[..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwx\
yz0123456789+/"].forEach((t,e)=>Oi[t.charCodeAt(0)]=e);function at(t){if(t.length%4!==0)return null;let e=t.length-(t.endsWith("==")?2:t.endsWith("=")?1:0),n=new Uint8Array(
Math.floor(e*3/4));for(let r=0,o=0,s=0,i=0;r<e;r++){let a=Oi[t.charCodeAt(r)]??-1;if(a<0)return null;s=s<<6|a,(i+=6)>=8&&(n[o++]=s>>(i-=8))}return n}var af=16<<20,Ni=65536,Co=0,_i=1,cf=2,ff=4,lf=5,uf=244,hf=245,Ui=246,Ii=32,Mo="a later format, which needs a newer checker",Lo=class{at=0;constructor(e,n){this.
data=e,this.step=n}need(e,n){e||v(!1,this.step,`CBOR at byte ${this.at}: ${n}`)}accept(e){return this.data[this.at]!==e?!1:(this.at++,!0)}skip(e){this.need(e<=this.
data.length-this.at,"cut short"),this.at+=Number(e)}head(e){this.skip(1);let n=this.data[this.at-1],r=n&31;if(this.need(n>>5===e&&r<28,"wrong type"),r<24)return r;
let o=1<<r-24;this.skip(o);let s=0n;for(let i=this.at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer t\
han needed"),o===8?s:Number(s)}elements(e){let n=this.accept(Ui)?0:this.head(ff);return this.need(n<=e,"too many elements"),Number(n)}};function Se(t,e,n){let r=new Lo(
e,n);r.need(e.length<=af,"more than 16 MiB");let o=t(r);return r.need(r.at===e.length,"bytes are left over"),o}var Mt=t=>BigInt(t.head(Co)),dr=t=>e=>{let n=e.head(
Co);return e.need(n<2**t,"a number is too large"),Number(n)};function Ri(t){return t.accept(hf)?!0:(t.need(t.accept(uf),"wrong type"),!1)}function le(t){if(t.accept(
Ui))return ee;let e=t.head(cf),n=t.at;return t.skip(e),t.data.subarray(n,t.at)}function ge(t){let e=le(t);return t.need(e.length===32,"a hash does not have 32 b\
ytes"),e}function Li(t){let e=ge(t);return t.need(e.some(Boolean),"a hash is zero and not left out"),e}var ze=(t,e=Ni)=>n=>{let r=[];for(let o=n.elements(e);o>0;o--)
r.push(t(n));return r};function Ci(t){for(let e=t.elements(Ni);e>0;e--)t.need(t.head(t.data[t.at]>>5===_i?_i:Co)<2**63,"a number is too large")}var df=t=>!t||typeof t==
"object"&&"length"in t&&t.length===0;function Ne(t,e={}){let n=Object.entries(t);return r=>{let o=r.at,s={},i=Number(r.head(lf));return n.forEach(([a,c],f)=>{i>
0&&r.accept(a==="format"?Ii:f)?(i--,s[a]=c(r),a in e&&r.need(!df(s[a]),`${a} is empty and not left out`)):(a in e||r.need(!1,`${a} is missing`),s[a]=e[a])}),r.need(
i===0,r.data[r.at]===Ii?Mo:"unknown key"),s.encoded=r.data.subarray(o,r.at),s}}var br=4096,Dt=Ne({version:dr(16),cluster:ge,era:Mt,height:Mt,previous:ge,time:Mt,accepted:Ci,root:ge,values:Mt,roster:ge,next:Li,last:Ri},{next:ee,last:!1}),yr=t=>q(
"abad/block/v1",Z(t.encoded)),gr=({digest:t,skip:e})=>e.length===0?t:Z(t,e),wr=t=>Z(Uint8Array.of(0),t),Cn=(t,e)=>Z(Uint8Array.of(1),t,e),Mi=t=>2**(31-Math.clz32(
t-1));function pr(t){if(t.length===1)return wr(t[0]);let e=Mi(t.length);return Cn(pr(t.slice(0,e)),pr(t.slice(e)))}function mr(t,e,n,r){if(n===1)return r.length===
0?wr(t):null;if(r.length===0)return null;let o=Mi(n),s=r[r.length-1],i=r.slice(0,-1),a=e<o?mr(t,e,o,i):mr(t,e-o,n-o,i);return a&&(e<o?Cn(a,s):Cn(s,a))}var ke=BigInt(0),ue=BigInt(1),tn=BigInt(2),qi=BigInt(3),Pi=BigInt(4),Hi=BigInt(5),pf=BigInt(7),$i=BigInt(8),mf=BigInt(9),Ki=BigInt(16);function te(t,e){let n=t%
e;return n>=ke?n:e+n}function Ye(t,e,n){let r=t;for(;e-- >ke;)r*=r,r%=n;return r}function Di(t,e){if(t===ke)throw new Error("invert: expected non-zero number");if(e<=ke)throw new Error(
"invert: expected positive modulus, got "+e);let n=te(t,e),r=e,o=ke,s=ue,i=ue,a=ke;for(;n!==ke;){let f=r/n,l=r%n,u=o-i*f,h=s-a*f;r=n,n=l,o=i,s=a,i=u,a=h}if(r!==
ue)throw new Error("invert: does not exist");return te(o,e)}function Do(t,e,n){if(!t.eql(t.sqr(e),n))throw new Error("Cannot find square root")}function ji(t,e){
let n=(t.ORDER+ue)/Pi,r=t.pow(e,n);return Do(t,r,e),r}function bf(t,e){let n=(t.ORDER-Hi)/$i,r=t.mul(e,tn),o=t.pow(r,n),s=t.mul(e,o),i=t.mul(t.mul(s,tn),o),a=t.
mul(s,t.sub(i,t.ONE));return Do(t,a,e),a}function yf(t){let e=Ae(t),n=Fi(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+pf)/Ki;return(a,c)=>{let f=a.pow(c,
i),l=a.mul(f,r),u=a.mul(f,o),h=a.mul(f,s),d=a.eql(a.sqr(l),c),p=a.eql(a.sqr(u),c);f=a.cmov(f,l,d),l=a.cmov(h,u,p);let m=a.eql(a.sqr(l),c),w=a.cmov(f,l,m);return Do(
a,w,c),w}}function Fi(t){if(t<qi)throw new Error("sqrt is not defined for small field");let e=t-ue,n=0;for(;e%tn===ke;)e/=tn,n++;let r=tn,o=Ae(t);for(;Mn(o,r)===
1;)if(r++>1e3)throw new Error("Cannot find square root: probably non-prime P");if(n===1)return ji;let s=o.pow(r,e),i=(e+ue)/tn;return function(c,f){if(c.is0(f))
return f;if(Mn(c,f)!==1)throw new Error("Cannot find square root");let l=n,u=c.mul(c.ONE,s),h=c.pow(f,e),d=c.pow(f,i);for(;!c.eql(h,c.ONE);){if(c.is0(h))return c.
ZERO;let p=1,m=c.sqr(h);for(;!c.eql(m,c.ONE);)if(p++,m=c.sqr(m),p===l)throw new Error("Cannot find square root");let w=ue<<BigInt(l-p-1),b=c.pow(u,w);l=p,u=c.sqr(
b),h=c.mul(h,u),d=c.mul(d,b)}return d}}function gf(t){return t%Pi===qi?ji:t%$i===Hi?bf:t%Ki===mf?yf(t):Fi(t)}var bt=(t,e)=>(te(t,e)&ue)===ue,wf=["create","isVal\
id","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function xr(t){let e={ORDER:"bigint",MASK:"bigint",BYTES:"nu\
mber",BITS:"number"},n=wf.reduce((r,o)=>(r[o]="function",r),e);return pt(t,n),t}function Dn(t,e,n){if(n<ke)throw new Error("invalid exponent, negatives unsuppor\
ted");if(n===ke)return t.ONE;if(n===ue)return e;let r=t.ONE,o=e;for(;n>ke;)n&ue&&(r=t.mul(r,o)),o=t.sqr(o),n>>=ue;return r}function Ce(t,e,n=!1){let r=new Array(
e.length).fill(n?t.ZERO:void 0),o=e.reduce((i,a,c)=>t.is0(a)?i:(r[c]=i,t.mul(i,a)),t.ONE),s=t.inv(o);return e.reduceRight((i,a,c)=>t.is0(a)?i:(r[c]=t.mul(i,r[c]),
t.mul(i,a)),s),r}function Mn(t,e){let n=(t.ORDER-ue)/tn,r=t.pow(e,n),o=t.eql(r,t.ONE),s=t.eql(r,t.ZERO),i=t.eql(r,t.neg(t.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function qo(t,e){e!==void 0&&Eo(e);let n=e!==void 0?e:t.toString(2).length,r=Math.ceil(n/8);return{nBitLength:n,nByteLength:r}}function Ae(t,e,n=!1,r={}){if(t<=
ke)throw new Error("invalid field: expected ORDER > 0, got "+t);let o,s,i=!1,a;if(typeof e=="object"&&e!=null){if(r.sqrt||n)throw new Error("cannot specify opts\
 in two arguments");let h=e;h.BITS&&(o=h.BITS),h.sqrt&&(s=h.sqrt),typeof h.isLE=="boolean"&&(n=h.isLE),typeof h.modFromBytes=="boolean"&&(i=h.modFromBytes),a=h.
allowedLengths}else typeof e=="number"&&(o=e),r.sqrt&&(s=r.sqrt);let{nBitLength:c,nByteLength:f}=qo(t,o);if(f>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,u=Object.freeze({ORDER:t,isLE:n,BITS:c,BYTES:f,MASK:Ge(c),ZERO:ke,ONE:ue,allowedLengths:a,create:h=>te(h,t),isValid:h=>{if(typeof h!=
"bigint")throw new Error("invalid field element: expected bigint, got "+typeof h);return ke<=h&&h<t},is0:h=>h===ke,isValidNot0:h=>!u.is0(h)&&u.isValid(h),isOdd:h=>(h&
ue)===ue,neg:h=>te(-h,t),eql:(h,d)=>h===d,sqr:h=>te(h*h,t),add:(h,d)=>te(h+d,t),sub:(h,d)=>te(h-d,t),mul:(h,d)=>te(h*d,t),pow:(h,d)=>Dn(u,h,d),div:(h,d)=>te(h*Di(
d,t),t),sqrN:h=>h*h,addN:(h,d)=>h+d,subN:(h,d)=>h-d,mulN:(h,d)=>h*d,inv:h=>Di(h,t),sqrt:s||(h=>(l||(l=gf(t)),l(u,h))),toBytes:h=>n?No(h,f):oe(h,f),fromBytes:(h,d=!0)=>{
if(a){if(!a.includes(h.length)||h.length>f)throw new Error("Field.fromBytes: expected "+a+" bytes, got "+h.length);let m=new Uint8Array(f);m.set(h,n?0:m.length-
h.length),h=m}if(h.length!==f)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+h.length);let p=n?ve(h):ye(h);if(i&&(p=te(p,t)),!d&&!u.isValid(p))throw new Error(
"invalid field element: outside of range 0..ORDER");return p},invertBatch:h=>Ce(u,h),cmov:(h,d,p)=>p?d:h});return Object.freeze(u)}function Zi(t){if(typeof t!="bigint")throw new Error("field order must be bigint");let e=t.toString(2).length;return Math.ceil(e/8)}function Er(t){let e=Zi(t);return e+
Math.ceil(e/2)}function Po(t,e,n=!1){let r=t.length,o=Zi(e),s=Er(e);if(r<16||r<s||r>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+r);let i=n?ve(
t):ye(t),a=te(i,e-ue)+ue;return n?No(a,o):oe(a,o)}var mn=BigInt(0),nn=BigInt(1);function qn(t,e){let n=e.negate();return t?n:e}function Me(t,e){let n=Ce(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(
n[o])))}function Yi(t,e){if(!Number.isSafeInteger(t)||t<=0||t>e)throw new Error("invalid window size, expected [1.."+e+"], got W="+t)}function Ho(t,e){Yi(t,e);let n=Math.
ceil(e/t)+1,r=2**(t-1),o=2**t,s=Ge(t),i=BigInt(t);return{windows:n,windowSize:r,mask:s,maxNumber:o,shiftBy:i}}function Gi(t,e,n){let{windowSize:r,mask:o,maxNumber:s,
shiftBy:i}=n,a=Number(t&o),c=t>>i;a>r&&(a-=s,c+=nn);let f=e*r,l=f+Math.abs(a)-1,u=a===0,h=a<0,d=e%2!==0;return{nextN:c,offset:l,isZero:u,isNeg:h,isNegF:d,offsetF:f}}
function Ef(t,e){if(!Array.isArray(t))throw new Error("array expected");t.forEach((n,r)=>{if(!(n instanceof e))throw new Error("invalid point at index "+r)})}function Bf(t,e){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((n,r)=>{if(!e.isValid(n))throw new Error("invalid scalar at index "+r)})}var $o=new WeakMap,
Xi=new WeakMap;function Ko(t){return Xi.get(t)||1}function Vi(t){if(t!==mn)throw new Error("invalid wNAF")}var bn=class{constructor(e,n){this.BASE=e.BASE,this.ZERO=
e.ZERO,this.Fn=e.Fn,this.bits=n}_unsafeLadder(e,n,r=this.ZERO){let o=e;for(;n>mn;)n&nn&&(r=r.add(o)),o=o.double(),n>>=nn;return r}precomputeWindow(e,n){let{windows:r,
windowSize:o}=Ho(n,this.bits),s=[],i=e,a=i;for(let c=0;c<r;c++){a=i,s.push(a);for(let f=1;f<o;f++)a=a.add(i),s.push(a);i=a.double()}return s}wNAF(e,n,r){if(!this.
Fn.isValid(r))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=Ho(e,this.bits);for(let a=0;a<i.windows;a++){let{nextN:c,offset:f,isZero:l,isNeg:u,
isNegF:h,offsetF:d}=Gi(r,a,i);r=c,l?s=s.add(qn(h,n[d])):o=o.add(qn(u,n[f]))}return Vi(r),{p:o,f:s}}wNAFUnsafe(e,n,r,o=this.ZERO){let s=Ho(e,this.bits);for(let i=0;i<
s.windows&&r!==mn;i++){let{nextN:a,offset:c,isZero:f,isNeg:l}=Gi(r,i,s);if(r=a,!f){let u=n[c];o=o.add(l?u.negate():u)}}return Vi(r),o}getPrecomputes(e,n,r){let o=$o.
get(n);return o||(o=this.precomputeWindow(n,e),e!==1&&(typeof r=="function"&&(o=r(o)),$o.set(n,o))),o}cached(e,n,r){let o=Ko(e);return this.wNAF(o,this.getPrecomputes(
o,e,r),n)}unsafe(e,n,r,o){let s=Ko(e);return s===1?this._unsafeLadder(e,n,o):this.wNAFUnsafe(s,this.getPrecomputes(s,e,r),n,o)}createCache(e,n){Yi(n,this.bits),
Xi.set(e,n),$o.delete(e)}hasCache(e){return Ko(e)!==1}};function Wi(t,e,n,r){let o=e,s=t.ZERO,i=t.ZERO;for(;n>mn||r>mn;)n&nn&&(s=s.add(o)),r&nn&&(i=i.add(o)),o=
o.double(),n>>=nn,r>>=nn;return{p1:s,p2:i}}function yn(t,e,n,r){Ef(n,t),Bf(r,e);let o=n.length,s=r.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=t.ZERO,a=dt(BigInt(o)),c=1;a>12?c=a-3:a>4?c=a-2:a>0&&(c=2);let f=Ge(c),l=new Array(Number(f)+1).fill(i),u=Math.floor((e.BITS-1)/
c)*c,h=i;for(let d=u;d>=0;d-=c){l.fill(i);for(let m=0;m<s;m++){let w=r[m],b=Number(w>>BigInt(d)&f);l[b]=l[b].add(n[m])}let p=i;for(let m=l.length-1,w=i;m>0;m--)
w=w.add(l[m]),p=p.add(w);if(h=h.add(p),d!==0)for(let m=0;m<c;m++)h=h.double()}return h}function zi(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return xr(e),e}else return Ae(t,{isLE:n})}function Br(t,e,n={},r){
if(r===void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);for(let c of["p","n","h"]){let f=e[c];if(!(typeof f==
"bigint"&&f>mn))throw new Error(`CURVE.${c} must be positive bigint`)}let o=zi(e.p,n.Fp,r),s=zi(e.n,n.Fn,r),a=["Gx","Gy","a",t==="weierstrass"?"b":"d"];for(let c of a)
if(!o.isValid(e[c]))throw new Error(`CURVE.${c} must be valid field element of CURVE.Fp`);return e=Object.freeze(Object.assign({},e)),{CURVE:e,Fp:o,Fn:s}}var vf=ye;function qt(t,e){if(Pn(t),Pn(e),t<0||t>=1<<8*e)throw new Error("invalid I2OSP input: "+t);let n=Array.from({length:e}).fill(0);for(let r=e-1;r>=0;r--)
n[r]=t&255,t>>>=8;return new Uint8Array(n)}function Sf(t,e){let n=new Uint8Array(t.length);for(let r=0;r<t.length;r++)n[r]=t[r]^e[r];return n}function Pn(t){if(!Number.
isSafeInteger(t))throw new Error("number expected")}function Ji(t){if(!rt(t)&&typeof t!="string")throw new Error("DST must be Uint8Array or string");return typeof t==
"string"?ot(t):t}function kf(t,e,n,r){re(t),Pn(n),e=Ji(e),e.length>255&&(e=r(Y(ot("H2C-OVERSIZE-DST-"),e)));let{outputLen:o,blockLen:s}=r,i=Math.ceil(n/o);if(n>
65535||i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let a=Y(e,qt(e.length,1)),c=qt(0,s),f=qt(n,2),l=new Array(i),u=r(Y(c,t,f,qt(0,1),a));l[0]=
r(Y(u,qt(1,1),a));for(let d=1;d<=i;d++){let p=[Sf(u,l[d-1]),qt(d+1,1),a];l[d]=r(Y(...p))}return Y(...l).slice(0,n)}function Af(t,e,n,r,o){if(re(t),Pn(n),e=Ji(e),
e.length>255){let s=Math.ceil(2*r/8);e=o.create({dkLen:s}).update(ot("H2C-OVERSIZE-DST-")).update(e).digest()}if(n>65535||e.length>255)throw new Error("expand_m\
essage_xof: invalid lenInBytes");return o.create({dkLen:n}).update(t).update(qt(n,2)).update(e).update(qt(e.length,1)).digest()}function jo(t,e,n){pt(n,{p:"bigi\
nt",m:"number",k:"number",hash:"function"});let{p:r,k:o,m:s,hash:i,expand:a,DST:c}=n;if(!Ti(n.hash))throw new Error("expected valid hash");re(t),Pn(e);let f=r.toString(
2).length,l=Math.ceil((f+o)/8),u=e*s*l,h;if(a==="xmd")h=kf(t,c,u,i);else if(a==="xof")h=Af(t,c,u,o,i);else if(a==="_internal_pass")h=t;else throw new Error('exp\
and must be "xmd" or "xof"');let d=new Array(e);for(let p=0;p<e;p++){let m=new Array(s);for(let w=0;w<s;w++){let b=l*(w+p*s),g=h.subarray(b,b+l);m[w]=te(vf(g),r)}
d[p]=m}return d}function Fo(t,e){let n=e.map(r=>Array.from(r).reverse());return(r,o)=>{let[s,i,a,c]=n.map(u=>u.reduce((h,d)=>t.add(t.mul(h,r),d))),[f,l]=Ce(t,[i,
c],!0);return r=t.mul(s,f),o=t.mul(o,t.mul(a,l)),{x:r,y:o}}}var Tf=ot("HashToScalar-");function Zo(t,e,n){if(typeof e!="function")throw new Error("mapToCurve() \
must be defined");function r(s){return t.fromAffine(e(s))}function o(s){let i=s.clearCofactor();return i.equals(t.ZERO)?t.ZERO:(i.assertValidity(),i)}return{defaults:n,
hashToCurve(s,i){let a=Object.assign({},n,i),c=jo(s,2,a),f=r(c[0]),l=r(c[1]);return o(f.add(l))},encodeToCurve(s,i){let a=n.encodeDST?{DST:n.encodeDST}:{},c=Object.
assign({},n,a,i),f=jo(s,1,c),l=r(f[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(r(s))},hashToScalar(s,i){let a=t.Fn.ORDER,c=Object.assign({},n,{p:a,m:1,DST:Tf},i);return jo(s,1,
c)[0][0]}}}var Qi=(t,e)=>(t+(t>=0?e:-e)/yt)/e;function Of(t,e,n){let[[r,o],[s,i]]=e,a=Qi(i*t,n),c=Qi(-o*t,n),f=t-a*r-c*s,l=-a*o-c*i,u=f<rn,h=l<rn;u&&(f=-f),h&&(l=-l);let d=Ge(
Math.ceil(dt(n)/2))+Te;if(f<rn||f>=d||l<rn||l>=d)throw new Error("splitScalar (endomorphism): failed, k="+t);return{k1neg:u,k1:f,k2neg:h,k2:l}}var rn=BigInt(0),Te=BigInt(1),yt=BigInt(2),gn=BigInt(3),Go=BigInt(4);function Hn(t,e){let{BYTES:n}=t,r;if(typeof e=="bigint")r=e;else{let o=ne("private key",e);
try{r=t.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${n}, got ${typeof e}`)}}if(!t.isValidNot0(r))throw new Error("invalid pr\
ivate key: out of range [1..N-1]");return r}function _f(t,e={}){let n=Br("weierstrass",t,e),{Fp:r,Fn:o}=n,s=n.CURVE,{h:i,n:a}=s;pt(e,{},{allowInfinityPoint:"boo\
lean",clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:c}=e;if(c&&(!r.
is0(s.a)||typeof c.beta!="bigint"||!Array.isArray(c.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let f=Uf(r,o);function l(){
if(!r.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function u(I,x,S){let{x:N,y:D}=x.toAffine(),G=r.toBytes(N);if(en(S,"is\
Compressed"),S){l();let O=!r.isOdd(D);return Y(If(O),G)}else return Y(Uint8Array.of(4),G,r.toBytes(D))}function h(I){Lt(I,void 0,"Point");let{publicKey:x,publicKeyUncompressed:S}=f,
N=I.length,D=I[0],G=I.subarray(1);if(N===x&&(D===2||D===3)){let O=r.fromBytes(G);if(!r.isValid(O))throw new Error("bad point: is not on curve, wrong x");let R=m(
O),C;try{C=r.sqrt(R)}catch(de){let fe=de instanceof Error?": "+de.message:"";throw new Error("bad point: is not on curve, sqrt error"+fe)}l();let H=r.isOdd(C);return(D&
1)===1!==H&&(C=r.neg(C)),{x:O,y:C}}else if(N===S&&D===4){let O=r.BYTES,R=r.fromBytes(G.subarray(0,O)),C=r.fromBytes(G.subarray(O,O*2));if(!w(R,C))throw new Error(
"bad point: is not on curve");return{x:R,y:C}}else throw new Error(`bad point: got length ${N}, expected compressed=${x} or uncompressed=${S}`)}let d=e.toBytes||
u,p=e.fromBytes||h;function m(I){let x=r.sqr(I),S=r.mul(x,I);return r.add(r.add(S,r.mul(I,s.a)),s.b)}function w(I,x){let S=r.sqr(x),N=m(I);return r.eql(S,N)}if(!w(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let b=r.mul(r.pow(s.a,gn),Go),g=r.mul(r.sqr(s.b),BigInt(27));if(r.is0(r.add(b,g)))throw new Error(
"bad curve params: a or b");function y(I,x,S=!1){if(!r.isValid(x)||S&&r.is0(x))throw new Error(`bad point coordinate ${I}`);return x}function E(I){if(!(I instanceof
B))throw new Error("ProjectivePoint expected")}function k(I){if(!c||!c.basises)throw new Error("no endo");return Of(I,c.basises,o.ORDER)}let A=Ct((I,x)=>{let{X:S,
Y:N,Z:D}=I;if(r.eql(D,r.ONE))return{x:S,y:N};let G=I.is0();x==null&&(x=G?r.ONE:r.inv(D));let O=r.mul(S,x),R=r.mul(N,x),C=r.mul(D,x);if(G)return{x:r.ZERO,y:r.ZERO};
if(!r.eql(C,r.ONE))throw new Error("invZ was invalid");return{x:O,y:R}}),_=Ct(I=>{if(I.is0()){if(e.allowInfinityPoint&&!r.is0(I.Y))return;throw new Error("bad p\
oint: ZERO")}let{x,y:S}=I.toAffine();if(!r.isValid(x)||!r.isValid(S))throw new Error("bad point: x or y not field elements");if(!w(x,S))throw new Error("bad poi\
nt: equation left != right");if(!I.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function U(I,x,S,N,D){return S=new B(r.mul(
S.X,I),S.Y,S.Z),x=qn(N,x),S=qn(D,S),x.add(S)}class B{constructor(x,S,N){this.X=y("x",x),this.Y=y("y",S,!0),this.Z=y("z",N),Object.freeze(this)}static CURVE(){return s}static fromAffine(x){
let{x:S,y:N}=x||{};if(!x||!r.isValid(S)||!r.isValid(N))throw new Error("invalid affine point");if(x instanceof B)throw new Error("projective point not allowed");
return r.is0(S)&&r.is0(N)?B.ZERO:new B(S,N,r.ONE)}static fromBytes(x){let S=B.fromAffine(p(Lt(x,void 0,"point")));return S.assertValidity(),S}static fromHex(x){
return B.fromBytes(ne("pointHex",x))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(x=8,S=!0){return L.createCache(this,x),S||this.
multiply(gn),this}assertValidity(){_(this)}hasEvenY(){let{y:x}=this.toAffine();if(!r.isOdd)throw new Error("Field doesn't support isOdd");return!r.isOdd(x)}equals(x){
E(x);let{X:S,Y:N,Z:D}=this,{X:G,Y:O,Z:R}=x,C=r.eql(r.mul(S,R),r.mul(G,D)),H=r.eql(r.mul(N,R),r.mul(O,D));return C&&H}negate(){return new B(this.X,r.neg(this.Y),
this.Z)}double(){let{a:x,b:S}=s,N=r.mul(S,gn),{X:D,Y:G,Z:O}=this,R=r.ZERO,C=r.ZERO,H=r.ZERO,j=r.mul(D,D),de=r.mul(G,G),fe=r.mul(O,O),J=r.mul(D,G);return J=r.add(
J,J),H=r.mul(D,O),H=r.add(H,H),R=r.mul(x,H),C=r.mul(N,fe),C=r.add(R,C),R=r.sub(de,C),C=r.add(de,C),C=r.mul(R,C),R=r.mul(J,R),H=r.mul(N,H),fe=r.mul(x,fe),J=r.sub(
j,fe),J=r.mul(x,J),J=r.add(J,H),H=r.add(j,j),j=r.add(H,j),j=r.add(j,fe),j=r.mul(j,J),C=r.add(C,j),fe=r.mul(G,O),fe=r.add(fe,fe),j=r.mul(fe,J),R=r.sub(R,j),H=r.mul(
fe,de),H=r.add(H,H),H=r.add(H,H),new B(R,C,H)}add(x){E(x);let{X:S,Y:N,Z:D}=this,{X:G,Y:O,Z:R}=x,C=r.ZERO,H=r.ZERO,j=r.ZERO,de=s.a,fe=r.mul(s.b,gn),J=r.mul(S,G),
Fe=r.mul(N,O),Ze=r.mul(D,R),dn=r.add(S,N),Be=r.add(G,O);dn=r.mul(dn,Be),Be=r.add(J,Fe),dn=r.sub(dn,Be),Be=r.add(S,D);let nt=r.add(G,R);return Be=r.mul(Be,nt),nt=
r.add(J,Ze),Be=r.sub(Be,nt),nt=r.add(N,D),C=r.add(O,R),nt=r.mul(nt,C),C=r.add(Fe,Ze),nt=r.sub(nt,C),j=r.mul(de,Be),C=r.mul(fe,Ze),j=r.add(C,j),C=r.sub(Fe,j),j=r.
add(Fe,j),H=r.mul(C,j),Fe=r.add(J,J),Fe=r.add(Fe,J),Ze=r.mul(de,Ze),Be=r.mul(fe,Be),Fe=r.add(Fe,Ze),Ze=r.sub(J,Ze),Ze=r.mul(de,Ze),Be=r.add(Be,Ze),J=r.mul(Fe,Be),
H=r.add(H,J),J=r.mul(nt,Be),C=r.mul(dn,C),C=r.sub(C,J),J=r.mul(dn,Fe),j=r.mul(nt,j),j=r.add(j,J),new B(C,H,j)}subtract(x){return this.add(x.negate())}is0(){return this.
equals(B.ZERO)}multiply(x){let{endo:S}=e;if(!o.isValidNot0(x))throw new Error("invalid scalar: out of range");let N,D,G=O=>L.cached(this,O,R=>Me(B,R));if(S){let{
k1neg:O,k1:R,k2neg:C,k2:H}=k(x),{p:j,f:de}=G(R),{p:fe,f:J}=G(H);D=de.add(J),N=U(S.beta,j,fe,O,C)}else{let{p:O,f:R}=G(x);N=O,D=R}return Me(B,[N,D])[0]}multiplyUnsafe(x){
let{endo:S}=e,N=this;if(!o.isValid(x))throw new Error("invalid scalar: out of range");if(x===rn||N.is0())return B.ZERO;if(x===Te)return N;if(L.hasCache(this))return this.
multiply(x);if(S){let{k1neg:D,k1:G,k2neg:O,k2:R}=k(x),{p1:C,p2:H}=Wi(B,N,G,R);return U(S.beta,C,H,D,O)}else return L.unsafe(N,x)}multiplyAndAddUnsafe(x,S,N){let D=this.
multiplyUnsafe(S).add(x.multiplyUnsafe(N));return D.is0()?void 0:D}toAffine(x){return A(this,x)}isTorsionFree(){let{isTorsionFree:x}=e;return i===Te?!0:x?x(B,this):
L.unsafe(this,a).is0()}clearCofactor(){let{clearCofactor:x}=e;return i===Te?this:x?x(B,this):this.multiplyUnsafe(i)}isSmallOrder(){return this.multiplyUnsafe(i).
is0()}toBytes(x=!0){return en(x,"isCompressed"),this.assertValidity(),d(B,this,x)}toHex(x=!0){return $(this.toBytes(x))}toString(){return`<Point ${this.is0()?"Z\
ERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.Z}toRawBytes(x=!0){return this.toBytes(x)}_setWindowSize(x){this.precompute(
x)}static normalizeZ(x){return Me(B,x)}static msm(x,S){return yn(B,o,x,S)}static fromPrivateKey(x){return B.BASE.multiply(Hn(o,x))}}B.BASE=new B(s.Gx,s.Gy,r.ONE),
B.ZERO=new B(r.ZERO,r.ONE,r.ZERO),B.Fp=r,B.Fn=o;let T=o.BITS,L=new bn(B,e.endo?Math.ceil(T/2):T);return B.BASE.precompute(8),B}function If(t){return Uint8Array.
of(t?2:3)}function Nf(t,e){let n=t.ORDER,r=rn;for(let p=n-Te;p%yt===rn;p/=yt)r+=Te;let o=r,s=yt<<o-Te-Te,i=s*yt,a=(n-Te)/i,c=(a-Te)/yt,f=i-Te,l=s,u=t.pow(e,a),h=t.
pow(e,(a+Te)/yt),d=(p,m)=>{let w=u,b=t.pow(m,f),g=t.sqr(b);g=t.mul(g,m);let y=t.mul(p,g);y=t.pow(y,c),y=t.mul(y,b),b=t.mul(y,m),g=t.mul(y,p);let E=t.mul(g,b);y=
t.pow(E,l);let k=t.eql(y,t.ONE);b=t.mul(g,h),y=t.mul(E,w),g=t.cmov(b,g,k),E=t.cmov(y,E,k);for(let A=o;A>Te;A--){let _=A-yt;_=yt<<_-Te;let U=t.pow(E,_),B=t.eql(U,
t.ONE);b=t.mul(g,w),w=t.mul(w,w),U=t.mul(E,w),g=t.cmov(b,g,B),E=t.cmov(U,E,B)}return{isValid:k,value:g}};if(t.ORDER%Go===gn){let p=(t.ORDER-gn)/Go,m=t.sqrt(t.neg(
e));d=(w,b)=>{let g=t.sqr(b),y=t.mul(w,b);g=t.mul(g,y);let E=t.pow(g,p);E=t.mul(E,y);let k=t.mul(E,m),A=t.mul(t.sqr(E),b),_=t.eql(A,w),U=t.cmov(k,E,_);return{isValid:_,
value:U}}}return d}function Vo(t,e){xr(t);let{A:n,B:r,Z:o}=e;if(!t.isValid(n)||!t.isValid(r)||!t.isValid(o))throw new Error("mapToCurveSimpleSWU: invalid opts");
let s=Nf(t,o);if(!t.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let a,c,f,l,u,h,d,p;a=t.sqr(i),a=t.mul(a,o),c=t.sqr(a),c=t.add(c,a),f=t.add(
c,t.ONE),f=t.mul(f,r),l=t.cmov(o,t.neg(c),!t.eql(c,t.ZERO)),l=t.mul(l,n),c=t.sqr(f),h=t.sqr(l),u=t.mul(h,n),c=t.add(c,u),c=t.mul(c,f),h=t.mul(h,l),u=t.mul(h,r),
c=t.add(c,u),d=t.mul(a,f);let{isValid:m,value:w}=s(c,h);p=t.mul(a,i),p=t.mul(p,w),d=t.cmov(d,f,m),p=t.cmov(p,w,m);let b=t.isOdd(i)===t.isOdd(p);p=t.cmov(t.neg(p),
p,b);let g=Ce(t,[l],!0)[0];return d=t.mul(d,g),{x:d,y:p}}}function Uf(t,e){return{secretKey:e.BYTES,publicKey:1+t.BYTES,publicKeyUncompressed:1+2*t.BYTES,publicKeyHasPrefix:!0,
signature:2*e.BYTES}}function zo(t){let{CURVE:e,curveOpts:n}=Rf(t),r=_f(e,n);return Cf(t,r)}function Rf(t){let e={a:t.a,b:t.b,p:t.Fp.ORDER,n:t.n,h:t.h,Gx:t.Gx,Gy:t.Gy},n=t.Fp,r=t.allowedPrivateKeyLengths?
Array.from(new Set(t.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=Ae(e.n,{BITS:t.nBitLength,allowedLengths:r,modFromBytes:t.wrapPrivateKey}),s={Fp:n,
Fn:o,allowInfinityPoint:t.allowInfinityPoint,endo:t.endo,isTorsionFree:t.isTorsionFree,clearCofactor:t.clearCofactor,fromBytes:t.fromBytes,toBytes:t.toBytes};return{
CURVE:e,curveOpts:s}}function Lf(t,e,n){function r(o){let s=t.sqr(o),i=t.mul(s,o);return t.add(t.add(i,t.mul(o,e)),n)}return r}function Cf(t,e){let{Fp:n,Fn:r}=e;function o(i){return Ro(
i,Te,r.ORDER)}let s=Lf(n,t.a,t.b);return Object.assign({},{CURVE:t,Point:e,ProjectivePoint:e,normPrivateKeyToScalar:i=>Hn(r,i),weierstrassEquation:s,isWithinCurveOrder:o})}var Mf=BigInt(0),vr=BigInt(1),ea=BigInt(2),wn=BigInt(3);function Df(t){let e=[];for(;t>vr;t>>=vr)(t&vr)===Mf?e.unshift(0):(t&wn)===wn?(e.unshift(-1),t+=vr):e.unshift(
1);return e}function Yo(t){if(!Array.isArray(t)||t.length===0)throw new Error("expected non-empty array")}function qf(t,e,n,r){let{Fp2:o,Fp12:s}=t,{twistType:i,
ateLoopSize:a,xNegative:c,postPrecompute:f}=r,l;if(i==="multiplicative")l=(y,E,k,A,_,U)=>s.mul014(A,y,o.mul(E,_),o.mul(k,U));else if(i==="divisive")l=(y,E,k,A,_,U)=>s.
mul034(A,o.mul(k,U),o.mul(E,_),y);else throw new Error("bls: unknown twist type");let u=o.div(o.ONE,o.mul(o.ONE,ea));function h(y,E,k,A){let _=o.sqr(k),U=o.sqr(
A),B=o.mulByB(o.mul(U,wn)),T=o.mul(B,wn),L=o.sub(o.sub(o.sqr(o.add(k,A)),U),_),I=o.sub(B,_),x=o.mul(o.sqr(E),wn),S=o.neg(L);return y.push([I,x,S]),E=o.mul(o.mul(
o.mul(o.sub(_,T),E),k),u),k=o.sub(o.sqr(o.mul(o.add(_,T),u)),o.mul(o.sqr(B),wn)),A=o.mul(_,L),{Rx:E,Ry:k,Rz:A}}function d(y,E,k,A,_,U){let B=o.sub(k,o.mul(U,A)),
T=o.sub(E,o.mul(_,A)),L=o.sub(o.mul(B,_),o.mul(T,U)),I=o.neg(B),x=T;y.push([L,I,x]);let S=o.sqr(T),N=o.mul(S,T),D=o.mul(S,E),G=o.add(o.sub(N,o.mul(D,ea)),o.mul(
o.sqr(B),A));return E=o.mul(T,G),k=o.sub(o.mul(o.sub(D,G),B),o.mul(N,k)),A=o.mul(A,N),{Rx:E,Ry:k,Rz:A}}let p=Df(a),m=Ct(y=>{let E=y,{x:k,y:A}=E.toAffine(),_=k,U=A,
B=o.neg(A),T=_,L=U,I=o.ONE,x=[];for(let S of p){let N=[];({Rx:T,Ry:L,Rz:I}=h(N,T,L,I)),S&&({Rx:T,Ry:L,Rz:I}=d(N,T,L,I,_,S===-1?B:U)),x.push(N)}if(f){let S=x[x.length-
1];f(T,L,I,_,U,d.bind(null,S))}return x});function w(y,E=!1){let k=s.ONE;if(y.length){let A=y[0][0].length;for(let _=0;_<A;_++){k=s.sqr(k);for(let[U,B,T]of y)for(let[
L,I,x]of U[_])k=l(L,I,x,k,B,T)}}return c&&(k=s.conjugate(k)),E?s.finalExponentiate(k):k}function b(y,E=!0){let k=[];Me(e,y.map(({g1:A})=>A)),Me(n,y.map(({g2:A})=>A));
for(let{g1:A,g2:_}of y){if(A.is0()||_.is0())throw new Error("pairing is not available for ZERO point");A.assertValidity(),_.assertValidity();let U=A.toAffine();
k.push([m(_),U.x,U.y])}return w(k,E)}function g(y,E,k=!0){return b([{g1:y,g2:E}],k)}return{Fp12:s,millerLoopBatch:w,pairing:g,pairingBatch:b,calcPairingPrecomputes:m}}
function ta(t,e,n,r,o){let{Fp12:s,pairingBatch:i}=t;function a(u){return u instanceof e.Point?u:e.Point.fromHex(u)}function c(u){return u instanceof n.Point?u:n.
Point.fromHex(u)}function f(u){if(!(u instanceof n.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return u}let l=o?(u,h)=>({g1:h,
g2:u}):(u,h)=>({g1:u,g2:h});return{getPublicKey(u){let h=Hn(e.Point.Fn,u);return e.Point.BASE.multiply(h)},sign(u,h,d){if(d!=null)throw new Error("sign() expect\
s 2 arguments");let p=Hn(e.Point.Fn,h);return f(u).assertValidity(),u.multiply(p)},verify(u,h,d,p){if(p!=null)throw new Error("verify() expects 3 arguments");u=
c(u),d=a(d);let m=d.negate(),w=e.Point.BASE,b=f(h),g=u,y=i([l(m,b),l(w,g)]);return s.eql(y,s.ONE)},verifyBatch(u,h,d){if(Yo(h),d.length!==h.length)throw new Error(
"amount of public keys and messages should be equal");let p=c(u),m=h,w=d.map(a),b=new Map;for(let E=0;E<w.length;E++){let k=w[E],A=m[E],_=b.get(A);_===void 0&&(_=
[],b.set(A,_)),_.push(k)}let g=[],y=e.Point.BASE;try{for(let[E,k]of b){let A=k.reduce((_,U)=>_.add(U));g.push(l(A,E))}return g.push(l(y.negate(),p)),s.eql(i(g),
s.ONE)}catch{return!1}},aggregatePublicKeys(u){Yo(u),u=u.map(d=>a(d));let h=u.reduce((d,p)=>d.add(p),e.Point.ZERO);return h.assertValidity(),h},aggregateSignatures(u){
Yo(u),u=u.map(d=>c(d));let h=u.reduce((d,p)=>d.add(p),n.Point.ZERO);return h.assertValidity(),h},hash(u,h){re(u);let d=h?{DST:h}:void 0;return n.hashToCurve(u,d)},
Signature:r}}function na(t){let{Fp:e,Fr:n,Fp2:r,Fp6:o,Fp12:s}=t.fields,i=zo(t.G1),a=Object.assign(i,Zo(i.Point,t.G1.mapToCurve,{...t.htfDefaults,...t.G1.htfDefaults})),
c=zo(t.G2),f=Object.assign(c,Zo(c.Point,t.G2.mapToCurve,{...t.htfDefaults,...t.G2.htfDefaults})),l=qf(t.fields,a.Point,f.Point,{...t.params,postPrecompute:t.postPrecompute}),
{millerLoopBatch:u,pairing:h,pairingBatch:d,calcPairingPrecomputes:p}=l,m=ta(l,a,f,t.G2.Signature,!1),w=ta(l,f,a,t.G1.ShortSignature,!0),b=t.randomBytes||It,g=()=>{
let O=Er(n.ORDER);return Po(b(O),n.ORDER)},y={randomSecretKey:g,randomPrivateKey:g,calcPairingPrecomputes:p},{ShortSignature:E}=t.G1,{Signature:k}=t.G2;function A(O,R){
return O instanceof a.Point?O:w.hash(ne("point",O),R?.DST)}function _(O,R){return O instanceof f.Point?O:m.hash(ne("point",O),R?.DST)}function U(O){return m.getPublicKey(
O).toBytes(!0)}function B(O){return w.getPublicKey(O).toBytes(!0)}function T(O,R,C){let H=_(O,C),j=m.sign(H,R);return O instanceof f.Point?j:k.toBytes(j)}function L(O,R,C){
let H=A(O,C),j=w.sign(H,R);return O instanceof a.Point?j:E.toBytes(j)}function I(O,R,C,H){let j=_(R,H);return m.verify(O,j,C)}function x(O,R,C,H){let j=A(R,H);return w.
verify(O,j,C)}function S(O){let R=m.aggregatePublicKeys(O);return O[0]instanceof a.Point?R:R.toBytes(!0)}function N(O){let R=m.aggregateSignatures(O);return O[0]instanceof
f.Point?R:k.toBytes(R)}function D(O){let R=w.aggregateSignatures(O);return O[0]instanceof a.Point?R:E.toBytes(R)}function G(O,R,C,H){let j=R.map(de=>_(de,H));return m.
verifyBatch(O,j,C)}return a.Point.BASE.precompute(4),{longSignatures:m,shortSignatures:w,millerLoopBatch:u,pairing:h,pairingBatch:d,verifyBatch:G,fields:{Fr:n,Fp:e,
Fp2:r,Fp6:o,Fp12:s},params:{ateLoopSize:t.params.ateLoopSize,twistType:t.params.twistType,r:t.params.r,G1b:t.G1.b,G2b:t.G2.b},utils:y,getPublicKey:U,getPublicKeyForShortSignatures:B,
sign:T,signShortSignature:L,verify:I,verifyShortSignature:x,aggregatePublicKeys:S,aggregateSignatures:N,aggregateShortSignatures:D,G1:a,G2:f,Signature:k,ShortSignature:E}}var ra=BigInt(0),gt=BigInt(1),Oe=BigInt(2),oa=BigInt(3);function Qo(t,e,n,r,o=1,s){let i=BigInt(s===void 0?r:s),a=n**BigInt(r),c=[];for(let f=0;f<o;f++){let l=BigInt(
f+1),u=[];for(let h=0,d=gt;h<r;h++){let p=(l*d-l)/i%a;u.push(t.pow(e,p)),d*=n}c.push(u)}return c}function ia(t,e,n){let r=e.pow(n,(t.ORDER-gt)/oa),o=e.pow(n,(t.
ORDER-gt)/Oe);function s(h,d){let p=e.mul(e.frobeniusMap(h,1),r),m=e.mul(e.frobeniusMap(d,1),o);return[p,m]}let i=e.pow(n,(t.ORDER**Oe-gt)/oa),a=e.pow(n,(t.ORDER**
Oe-gt)/Oe);if(!e.eql(a,e.neg(e.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function c(h,d){return[e.mul(h,i),e.neg(d)]}let f=h=>(d,p)=>{let m=p.toAffine(),
w=h(m.x,m.y);return d.fromAffine({x:w[0],y:w[1]})},l=f(s),u=f(c);return{psi:s,psi2:c,G2psi:l,G2psi2:u,PSI_X:r,PSI_Y:o,PSI2_X:i,PSI2_Y:a}}var sa=(t,e)=>{if(e.length!==
2)throw new Error("invalid tuple");let n=e.map(r=>t.create(r));return{c0:n[0],c1:n[1]}},Xo=class{constructor(e,n={}){this.MASK=gt;let r=e.ORDER,o=r*r;this.Fp=e,
this.ORDER=o,this.BITS=dt(o),this.BYTES=Math.ceil(dt(o)/8),this.isLE=e.isLE,this.ZERO={c0:e.ZERO,c1:e.ZERO},this.ONE={c0:e.ONE,c1:e.ZERO},this.Fp_NONRESIDUE=e.create(
n.NONRESIDUE||BigInt(-1)),this.Fp_div2=e.div(e.ONE,Oe),this.NONRESIDUE=sa(e,n.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=Qo(e,this.Fp_NONRESIDUE,e.ORDER,2)[0],
this.mulByB=n.Fp2mulByB,Object.seal(this)}fromBigTuple(e){return sa(this.Fp,e)}create(e){return e}isValid({c0:e,c1:n}){function r(o,s){return typeof o=="bigint"&&
ra<=o&&o<s}return r(e,this.ORDER)&&r(n,this.ORDER)}is0({c0:e,c1:n}){return this.Fp.is0(e)&&this.Fp.is0(n)}isValidNot0(e){return!this.is0(e)&&this.isValid(e)}eql({
c0:e,c1:n},{c0:r,c1:o}){return this.Fp.eql(e,r)&&this.Fp.eql(n,o)}neg({c0:e,c1:n}){return{c0:this.Fp.neg(e),c1:this.Fp.neg(n)}}pow(e,n){return Dn(this,e,n)}invertBatch(e){
return Ce(this,e)}add(e,n){let{c0:r,c1:o}=e,{c0:s,c1:i}=n;return{c0:this.Fp.add(r,s),c1:this.Fp.add(o,i)}}sub({c0:e,c1:n},{c0:r,c1:o}){return{c0:this.Fp.sub(e,r),
c1:this.Fp.sub(n,o)}}mul({c0:e,c1:n},r){let{Fp:o}=this;if(typeof r=="bigint")return{c0:o.mul(e,r),c1:o.mul(n,r)};let{c0:s,c1:i}=r,a=o.mul(e,s),c=o.mul(n,i),f=o.
sub(a,c),l=o.sub(o.mul(o.add(e,n),o.add(s,i)),o.add(a,c));return{c0:f,c1:l}}sqr({c0:e,c1:n}){let{Fp:r}=this,o=r.add(e,n),s=r.sub(e,n),i=r.add(e,e);return{c0:r.mul(
o,s),c1:r.mul(i,n)}}addN(e,n){return this.add(e,n)}subN(e,n){return this.sub(e,n)}mulN(e,n){return this.mul(e,n)}sqrN(e){return this.sqr(e)}div(e,n){let{Fp:r}=this;
return this.mul(e,typeof n=="bigint"?r.inv(r.create(n)):this.inv(n))}inv({c0:e,c1:n}){let{Fp:r}=this,o=r.inv(r.create(e*e+n*n));return{c0:r.mul(o,r.create(e)),c1:r.
mul(o,r.create(-n))}}sqrt(e){let{Fp:n}=this,r=this,{c0:o,c1:s}=e;if(n.is0(s))return Mn(n,o)===1?r.create({c0:n.sqrt(o),c1:n.ZERO}):r.create({c0:n.ZERO,c1:n.sqrt(
n.div(o,this.Fp_NONRESIDUE))});let i=n.sqrt(n.sub(n.sqr(o),n.mul(n.sqr(s),this.Fp_NONRESIDUE))),a=n.mul(n.add(i,o),this.Fp_div2);Mn(n,a)===-1&&(a=n.sub(a,i));let f=n.
sqrt(a),l=r.create({c0:f,c1:n.div(n.mul(s,this.Fp_div2),f)});if(!r.eql(r.sqr(l),e))throw new Error("Cannot find square root");let u=l,h=r.neg(u),{re:d,im:p}=r.reim(
u),{re:m,im:w}=r.reim(h);return p>w||p===w&&d>m?u:h}isOdd(e){let{re:n,im:r}=this.reim(e),o=n%Oe,s=n===ra,i=r%Oe;return BigInt(o||s&&i)==gt}fromBytes(e){let{Fp:n}=this;
if(e.length!==this.BYTES)throw new Error("fromBytes invalid length="+e.length);return{c0:n.fromBytes(e.subarray(0,n.BYTES)),c1:n.fromBytes(e.subarray(n.BYTES))}}toBytes({
c0:e,c1:n}){return Y(this.Fp.toBytes(e),this.Fp.toBytes(n))}cmov({c0:e,c1:n},{c0:r,c1:o},s){return{c0:this.Fp.cmov(e,r,s),c1:this.Fp.cmov(n,o,s)}}reim({c0:e,c1:n}){
return{re:e,im:n}}Fp4Square(e,n){let r=this,o=r.sqr(e),s=r.sqr(n);return{first:r.add(r.mulByNonresidue(s),o),second:r.sub(r.sub(r.sqr(r.add(e,n)),o),s)}}mulByNonresidue({
c0:e,c1:n}){return this.mul({c0:e,c1:n},this.NONRESIDUE)}frobeniusMap({c0:e,c1:n},r){return{c0:e,c1:this.Fp.mul(n,this.FROBENIUS_COEFFICIENTS[r%2])}}},Wo=class{constructor(e){
this.MASK=gt,this.Fp2=e,this.ORDER=e.ORDER,this.BITS=3*e.BITS,this.BYTES=3*e.BYTES,this.isLE=e.isLE,this.ZERO={c0:e.ZERO,c1:e.ZERO,c2:e.ZERO},this.ONE={c0:e.ONE,
c1:e.ZERO,c2:e.ZERO};let{Fp:n}=e,r=Qo(e,e.NONRESIDUE,n.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=r[0],this.FROBENIUS_COEFFICIENTS_2=r[1],Object.seal(this)}add({
c0:e,c1:n,c2:r},{c0:o,c1:s,c2:i}){let{Fp2:a}=this;return{c0:a.add(e,o),c1:a.add(n,s),c2:a.add(r,i)}}sub({c0:e,c1:n,c2:r},{c0:o,c1:s,c2:i}){let{Fp2:a}=this;return{
c0:a.sub(e,o),c1:a.sub(n,s),c2:a.sub(r,i)}}mul({c0:e,c1:n,c2:r},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(e,o),c1:s.mul(n,o),c2:s.mul(r,o)};let{c0:i,
c1:a,c2:c}=o,f=s.mul(e,i),l=s.mul(n,a),u=s.mul(r,c);return{c0:s.add(f,s.mulByNonresidue(s.sub(s.mul(s.add(n,r),s.add(a,c)),s.add(l,u)))),c1:s.add(s.sub(s.mul(s.
add(e,n),s.add(i,a)),s.add(f,l)),s.mulByNonresidue(u)),c2:s.sub(s.add(l,s.mul(s.add(e,r),s.add(i,c))),s.add(f,u))}}sqr({c0:e,c1:n,c2:r}){let{Fp2:o}=this,s=o.sqr(
e),i=o.mul(o.mul(e,n),Oe),a=o.mul(o.mul(n,r),Oe),c=o.sqr(r);return{c0:o.add(o.mulByNonresidue(a),s),c1:o.add(o.mulByNonresidue(c),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(e,n),r))),a),s),c)}}addN(e,n){return this.add(e,n)}subN(e,n){return this.sub(e,n)}mulN(e,n){return this.mul(e,n)}sqrN(e){return this.sqr(e)}create(e){
return e}isValid({c0:e,c1:n,c2:r}){let{Fp2:o}=this;return o.isValid(e)&&o.isValid(n)&&o.isValid(r)}is0({c0:e,c1:n,c2:r}){let{Fp2:o}=this;return o.is0(e)&&o.is0(
n)&&o.is0(r)}isValidNot0(e){return!this.is0(e)&&this.isValid(e)}neg({c0:e,c1:n,c2:r}){let{Fp2:o}=this;return{c0:o.neg(e),c1:o.neg(n),c2:o.neg(r)}}eql({c0:e,c1:n,
c2:r},{c0:o,c1:s,c2:i}){let{Fp2:a}=this;return a.eql(e,o)&&a.eql(n,s)&&a.eql(r,i)}sqrt(e){return pn()}div(e,n){let{Fp2:r}=this,{Fp:o}=r;return this.mul(e,typeof n==
"bigint"?o.inv(o.create(n)):this.inv(n))}pow(e,n){return Dn(this,e,n)}invertBatch(e){return Ce(this,e)}inv({c0:e,c1:n,c2:r}){let{Fp2:o}=this,s=o.sub(o.sqr(e),o.
mulByNonresidue(o.mul(r,n))),i=o.sub(o.mulByNonresidue(o.sqr(r)),o.mul(e,n)),a=o.sub(o.sqr(n),o.mul(e,r)),c=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(r,i),o.mul(
n,a))),o.mul(e,s)));return{c0:o.mul(c,s),c1:o.mul(c,i),c2:o.mul(c,a)}}fromBytes(e){let{Fp2:n}=this;if(e.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+e.length);let r=n.BYTES;return{c0:n.fromBytes(e.subarray(0,r)),c1:n.fromBytes(e.subarray(r,r*2)),c2:n.fromBytes(e.subarray(2*r))}}toBytes({c0:e,c1:n,c2:r}){
let{Fp2:o}=this;return Y(o.toBytes(e),o.toBytes(n),o.toBytes(r))}cmov({c0:e,c1:n,c2:r},{c0:o,c1:s,c2:i},a){let{Fp2:c}=this;return{c0:c.cmov(e,o,a),c1:c.cmov(n,s,
a),c2:c.cmov(r,i,a)}}fromBigSix(e){let{Fp2:n}=this;if(!Array.isArray(e)||e.length!==6)throw new Error("invalid Fp6 usage");return{c0:n.fromBigTuple(e.slice(0,2)),
c1:n.fromBigTuple(e.slice(2,4)),c2:n.fromBigTuple(e.slice(4,6))}}frobeniusMap({c0:e,c1:n,c2:r},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(e,o),c1:s.mul(s.frobeniusMap(
n,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(r,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:e,c1:n,c2:r},o){let{Fp2:s}=this;return{c0:s.
mul(e,o),c1:s.mul(n,o),c2:s.mul(r,o)}}mulByNonresidue({c0:e,c1:n,c2:r}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(r),c1:e,c2:n}}mul1({c0:e,c1:n,c2:r},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(r,o)),c1:s.mul(e,o),c2:s.mul(n,o)}}mul01({c0:e,c1:n,c2:r},o,s){let{Fp2:i}=this,a=i.mul(e,o),c=i.mul(n,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(n,r),s),c)),a),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(e,n)),a),c),c2:i.add(i.sub(i.mul(i.add(e,r),o),a),c)}}},Jo=class{constructor(e,n){this.MASK=
gt;let{Fp2:r}=e,{Fp:o}=r;this.Fp6=e,this.ORDER=r.ORDER,this.BITS=2*e.BITS,this.BYTES=2*e.BYTES,this.isLE=e.isLE,this.ZERO={c0:e.ZERO,c1:e.ZERO},this.ONE={c0:e.ONE,
c1:e.ZERO},this.FROBENIUS_COEFFICIENTS=Qo(r,r.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=n.X_LEN,this.finalExponentiate=n.Fp12finalExponentiate}create(e){return e}isValid({
c0:e,c1:n}){let{Fp6:r}=this;return r.isValid(e)&&r.isValid(n)}is0({c0:e,c1:n}){let{Fp6:r}=this;return r.is0(e)&&r.is0(n)}isValidNot0(e){return!this.is0(e)&&this.
isValid(e)}neg({c0:e,c1:n}){let{Fp6:r}=this;return{c0:r.neg(e),c1:r.neg(n)}}eql({c0:e,c1:n},{c0:r,c1:o}){let{Fp6:s}=this;return s.eql(e,r)&&s.eql(n,o)}sqrt(e){pn()}inv({
c0:e,c1:n}){let{Fp6:r}=this,o=r.inv(r.sub(r.sqr(e),r.mulByNonresidue(r.sqr(n))));return{c0:r.mul(e,o),c1:r.neg(r.mul(n,o))}}div(e,n){let{Fp6:r}=this,{Fp2:o}=r,{
Fp:s}=o;return this.mul(e,typeof n=="bigint"?s.inv(s.create(n)):this.inv(n))}pow(e,n){return Dn(this,e,n)}invertBatch(e){return Ce(this,e)}add({c0:e,c1:n},{c0:r,
c1:o}){let{Fp6:s}=this;return{c0:s.add(e,r),c1:s.add(n,o)}}sub({c0:e,c1:n},{c0:r,c1:o}){let{Fp6:s}=this;return{c0:s.sub(e,r),c1:s.sub(n,o)}}mul({c0:e,c1:n},r){let{
Fp6:o}=this;if(typeof r=="bigint")return{c0:o.mul(e,r),c1:o.mul(n,r)};let{c0:s,c1:i}=r,a=o.mul(e,s),c=o.mul(n,i);return{c0:o.add(a,o.mulByNonresidue(c)),c1:o.sub(
o.mul(o.add(e,n),o.add(s,i)),o.add(a,c))}}sqr({c0:e,c1:n}){let{Fp6:r}=this,o=r.mul(e,n);return{c0:r.sub(r.sub(r.mul(r.add(r.mulByNonresidue(n),e),r.add(e,n)),o),
r.mulByNonresidue(o)),c1:r.add(o,o)}}addN(e,n){return this.add(e,n)}subN(e,n){return this.sub(e,n)}mulN(e,n){return this.mul(e,n)}sqrN(e){return this.sqr(e)}fromBytes(e){
let{Fp6:n}=this;if(e.length!==this.BYTES)throw new Error("fromBytes invalid length="+e.length);return{c0:n.fromBytes(e.subarray(0,n.BYTES)),c1:n.fromBytes(e.subarray(
n.BYTES))}}toBytes({c0:e,c1:n}){let{Fp6:r}=this;return Y(r.toBytes(e),r.toBytes(n))}cmov({c0:e,c1:n},{c0:r,c1:o},s){let{Fp6:i}=this;return{c0:i.cmov(e,r,s),c1:i.
cmov(n,o,s)}}fromBigTwelve(e){let{Fp6:n}=this;return{c0:n.fromBigSix(e.slice(0,6)),c1:n.fromBigSix(e.slice(6,12))}}frobeniusMap(e,n){let{Fp6:r}=this,{Fp2:o}=r,{
c0:s,c1:i,c2:a}=r.frobeniusMap(e.c1,n),c=this.FROBENIUS_COEFFICIENTS[n%12];return{c0:r.frobeniusMap(e.c0,n),c1:r.create({c0:o.mul(s,c),c1:o.mul(i,c),c2:o.mul(a,
c)})}}mulByFp2({c0:e,c1:n},r){let{Fp6:o}=this;return{c0:o.mulByFp2(e,r),c1:o.mulByFp2(n,r)}}conjugate({c0:e,c1:n}){return{c0:e,c1:this.Fp6.neg(n)}}mul014({c0:e,
c1:n},r,o,s){let{Fp6:i}=this,{Fp2:a}=i,c=i.mul01(e,r,o),f=i.mul1(n,s);return{c0:i.add(i.mulByNonresidue(f),c),c1:i.sub(i.sub(i.mul01(i.add(n,e),r,a.add(o,s)),c),
f)}}mul034({c0:e,c1:n},r,o,s){let{Fp6:i}=this,{Fp2:a}=i,c=i.create({c0:a.mul(e.c0,r),c1:a.mul(e.c1,r),c2:a.mul(e.c2,r)}),f=i.mul01(n,o,s),l=i.mul01(i.add(e,n),a.
add(r,o),s);return{c0:i.add(i.mulByNonresidue(f),c),c1:i.sub(l,i.add(c,f))}}_cyclotomicSquare({c0:e,c1:n}){let{Fp6:r}=this,{Fp2:o}=r,{c0:s,c1:i,c2:a}=e,{c0:c,c1:f,
c2:l}=n,{first:u,second:h}=o.Fp4Square(s,f),{first:d,second:p}=o.Fp4Square(c,a),{first:m,second:w}=o.Fp4Square(i,l),b=o.mulByNonresidue(w);return{c0:r.create({c0:o.
add(o.mul(o.sub(u,s),Oe),u),c1:o.add(o.mul(o.sub(d,i),Oe),d),c2:o.add(o.mul(o.sub(m,a),Oe),m)}),c1:r.create({c0:o.add(o.mul(o.add(b,c),Oe),b),c1:o.add(o.mul(o.add(
h,f),Oe),h),c2:o.add(o.mul(o.add(p,l),Oe),p)})}}_cyclotomicExp(e,n){let r=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)r=this._cyclotomicSquare(r),Ai(n,o)&&(r=this.
mul(r,e));return r}};function aa(t){let e=Ae(t.ORDER),n=new Xo(e,t),r=new Wo(n),o=new Jo(r,t);return{Fp:e,Fp2:n,Fp6:r,Fp12:o}}var we=BigInt(0),Sr=BigInt(1),De=BigInt(2),kr=BigInt(3),$n=BigInt(4),Pt=BigInt("0xd201000000010000"),Pf=dt(Pt),on={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:we,b:$n,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},Hf=Ae(on.n,{modFromBytes:!0,isLE:!0}),{Fp:M,Fp2:V,Fp6:$f,
Fp12:z}=aa({ORDER:on.p,X_LEN:Pf,FP2_NONRESIDUE:[Sr,Sr],Fp2mulByB:({c0:t,c1:e})=>{let n=M.mul(t,$n),r=M.mul(e,$n);return{c0:M.sub(n,r),c1:M.add(n,r)}},Fp12finalExponentiate:t=>{
let e=Pt,n=z.div(z.frobeniusMap(t,6),t),r=z.mul(z.frobeniusMap(n,2),n),o=z.conjugate(z._cyclotomicExp(r,e)),s=z.mul(z.conjugate(z._cyclotomicSquare(r)),o),i=z.conjugate(
z._cyclotomicExp(s,e)),a=z.conjugate(z._cyclotomicExp(i,e)),c=z.mul(z.conjugate(z._cyclotomicExp(a,e)),z._cyclotomicSquare(o)),f=z.conjugate(z._cyclotomicExp(c,
e)),l=z.frobeniusMap(z.mul(o,a),2),u=z.frobeniusMap(z.mul(i,r),3),h=z.frobeniusMap(z.mul(c,z.conjugate(r)),1),d=z.mul(z.mul(f,z.conjugate(s)),r);return z.mul(z.
mul(z.mul(l,u),h),d)}}),{G2psi:ca,G2psi2:Kf}=ia(M,V,V.div(V.ONE,V.NONRESIDUE)),es=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",encodeDST:"BL\
S_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:M.ORDER,m:2,k:128,expand:"xmd",hash:Ln}),rs={p:V.ORDER,n:on.n,h:BigInt("0x5d543a95414e7f1091d50792876a202cd91de4547\
085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:V.ZERO,b:V.fromBigTuple([$n,$n]),Gx:V.fromBigTuple([BigInt("0x024aa2b\
2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc\
7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:V.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e1935486\
08b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},Ar=Kn(M.toBytes(we),{infinity:!0,compressed:!0});
function Tr(t){t=t.slice();let e=t[0]&224,n=!!(e>>7&1),r=!!(e>>6&1),o=!!(e>>5&1);return t[0]&=31,{compressed:n,infinity:r,sort:o,value:t}}function Kn(t,e){if(t[0]&
224)throw new Error("setMask: non-empty mask");return e.compressed&&(t[0]|=128),e.infinity&&(t[0]|=64),e.sort&&(t[0]|=32),t}function jf(t,e,n){let{BYTES:r,ORDER:o}=M,
s=e.is0(),{x:i,y:a}=e.toAffine();if(n){if(s)return Ar.slice();let c=!!(a*De/o);return Kn(oe(i,r),{compressed:!0,sort:c})}else return s?Y(Uint8Array.of(64),new Uint8Array(
2*r-1)):Y(oe(i,r),oe(a,r))}function ts(t){t.assertValidity();let{BYTES:e,ORDER:n}=M,{x:r,y:o}=t.toAffine();if(t.is0())return Ar.slice();let s=!!(o*De/n);return Kn(
oe(r,e),{compressed:!0,sort:s})}function Ff(t){let{compressed:e,infinity:n,sort:r,value:o}=Tr(t),{BYTES:s,ORDER:i}=M;if(o.length===48&&e){let a=ye(o),c=M.create(
a&Ge(M.BITS));if(n){if(c!==we)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:we,y:we}}let f=M.add(M.pow(c,kr),M.create(on.
b)),l=M.sqrt(f);if(!l)throw new Error("invalid G1 point: compressed point");return l*De/i!==BigInt(r)&&(l=M.neg(l)),{x:M.create(c),y:M.create(l)}}else if(o.length===
96&&!e){let a=ye(o.subarray(0,s)),c=ye(o.subarray(s));if(n){if(a!==we||c!==we)throw new Error("G1: non-empty point at infinity");return Xe.G1.Point.ZERO.toAffine()}
return{x:M.create(a),y:M.create(c)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function fa(t){let{infinity:e,sort:n,value:r}=Tr(ne("signatur\
eHex",t,48)),o=M.ORDER,s=Xe.G1.Point,i=ye(r);if(e)return s.ZERO;let a=M.create(i&Ge(M.BITS)),c=M.add(M.pow(a,kr),M.create(on.b)),f=M.sqrt(c);if(!f)throw new Error(
"invalid G1 point: compressed");let l=BigInt(n);f*De/o!==l&&(f=M.neg(f));let u=s.fromAffine({x:a,y:f});return u.assertValidity(),u}function Zf(t,e,n){let{BYTES:r,
ORDER:o}=M,s=e.is0(),{x:i,y:a}=e.toAffine();if(n){if(s)return Y(Ar,oe(we,r));let c=!!(a.c1===we?a.c0*De/o:a.c1*De/o);return Y(Kn(oe(i.c1,r),{compressed:!0,sort:c}),
oe(i.c0,r))}else{if(s)return Y(Uint8Array.of(64),new Uint8Array(4*r-1));let{re:c,im:f}=V.reim(i),{re:l,im:u}=V.reim(a);return Y(oe(f,r),oe(c,r),oe(u,r),oe(l,r))}}
function ns(t){t.assertValidity();let{BYTES:e}=M;if(t.is0())return Y(Ar,oe(we,e));let{x:n,y:r}=t.toAffine(),{re:o,im:s}=V.reim(n),{re:i,im:a}=V.reim(r),f=!!((a>
we?a*De:i*De)/M.ORDER&Sr),l=o;return Y(Kn(oe(s,e),{sort:f,compressed:!0}),oe(l,e))}function Gf(t){let{BYTES:e,ORDER:n}=M,{compressed:r,infinity:o,sort:s,value:i}=Tr(
t);if(!r&&!o&&s||!r&&o&&s||s&&o&&r)throw new Error("invalid encoding flag: "+(t[0]&224));let a=(c,f,l)=>ye(c.slice(f,l));if(i.length===96&&r){if(o){if(i.reduce(
(p,m)=>p!==0?m+1:m,0)>0)throw new Error("invalid G2 point: compressed");return{x:V.ZERO,y:V.ZERO}}let c=a(i,0,e),f=a(i,e,2*e),l=V.create({c0:M.create(f),c1:M.create(
c)}),u=V.add(V.pow(l,kr),rs.b),h=V.sqrt(u),d=h.c1===we?h.c0*De/n:h.c1*De/n?Sr:we;return h=s&&d>0?h:V.neg(h),{x:l,y:h}}else if(i.length===192&&!r){if(o){if(i.reduce(
(h,d)=>h!==0?d+1:d,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:V.ZERO,y:V.ZERO}}let c=a(i,0*e,1*e),f=a(i,1*e,2*e),l=a(i,2*e,3*e),u=a(i,3*e,4*
e);return{x:V.fromBigTuple([f,c]),y:V.fromBigTuple([u,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function la(t){let{ORDER:e}=M,{infinity:n,
sort:r,value:o}=Tr(ne("signatureHex",t)),s=Xe.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature length, expected 96/192 byte\
s");let a=ye(o.slice(0,i)),c=ye(o.slice(i));if(n)return s.ZERO;let f=M.create(a&Ge(M.BITS)),l=M.create(c),u=V.create({c0:l,c1:f}),h=V.add(V.pow(u,kr),rs.b),d=V.
sqrt(h);if(!d)throw new Error("Failed to find a square root");let{re:p,im:m}=V.reim(d),w=BigInt(r),b=m>we&&m*De/e!==w,g=m===we&&p*De/e!==w;(b||g)&&(d=V.neg(d));
let y=s.fromAffine({x:u,y:d});return y.assertValidity(),y}var Xe=na({fields:{Fp:M,Fp2:V,Fp6:$f,Fp12:z,Fr:Hf},G1:{...on,Fp:M,htfDefaults:{...es,m:1,DST:"BLS_SIG_\
BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(t,e)=>{let n=BigInt("0x5f19672fdf76ce51ba69c6076a0f77eaddb3a93be6f8\
9688de17d813620a00022e01fffffffefffe"),r=new t(M.mul(e.X,n),e.Y,e.Z);return e.multiplyUnsafe(Pt).negate().multiplyUnsafe(Pt).equals(r)},clearCofactor:(t,e)=>e.multiplyUnsafe(
Pt).add(e),mapToCurve:Wf,fromBytes:Ff,toBytes:jf,ShortSignature:{fromBytes(t){return re(t),fa(t)},fromHex(t){return fa(t)},toBytes(t){return ts(t)},toRawBytes(t){
return ts(t)},toHex(t){return $(ts(t))}}},G2:{...rs,Fp:V,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f178731db956d82bf015\
d1212b02ec0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...es},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:Jf,isTorsionFree:(t,e)=>e.
multiplyUnsafe(Pt).negate().equals(ca(t,e)),clearCofactor:(t,e)=>{let n=Pt,r=e.multiplyUnsafe(n).negate(),o=ca(t,e),s=e.double();return s=Kf(t,s),s=s.subtract(o),
o=r.add(o),o=o.multiplyUnsafe(n).negate(),s=s.add(o),s=s.subtract(r),s.subtract(e)},fromBytes:Gf,toBytes:Zf,Signature:{fromBytes(t){return re(t),la(t)},fromHex(t){
return la(t)},toBytes(t){return ns(t)},toRawBytes(t){return ns(t)},toHex(t){return $(ns(t))}}},params:{ateLoopSize:Pt,r:on.n,xNegative:!0,twistType:"multiplicat\
ive"},htfDefaults:es,hash:Ln}),Vf=Fo(V,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6","0x5c759507e8e333e\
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
feb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(t=>t.map(e=>V.fromBigTuple(e.map(BigInt))))),zf=Fo(M,[["0x11a05f2b1e833340b809101dd99815856b303e88a2d7005ff2627\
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
000000000000000000000000000001"]].map(t=>t.map(e=>BigInt(e)))),Yf=Vo(M,{A:M.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac98936\
f8da0e0f97f5cf428082d584c1d")),B:M.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98e172be0")),Z:M.create(
BigInt(11))}),Xf=Vo(V,{A:V.create({c0:M.create(we),c1:M.create(BigInt(240))}),B:V.create({c0:M.create(BigInt(1012)),c1:M.create(BigInt(1012))}),Z:V.create({c0:M.
create(BigInt(-2)),c1:M.create(BigInt(-1))})});function Wf(t){let{x:e,y:n}=Yf(M.create(t[0]));return zf(e,n)}function Jf(t){let{x:e,y:n}=Xf(V.fromBigTuple(t));return Vf(
e,n)}var{G1:ha,G2:da,fields:{Fp12:ua,Fr:pa}}=Xe,Qf="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",el=48;function ma(t,e){try{let n=t.fromBytes(e);return n.assertValidity(),
!n.is0()&&F(n.toBytes(!0),e)?n:null}catch{return null}}var os=t=>ma(ha.Point,t),ss=t=>ma(da.Point,t),Or=t=>ha.hashToCurve(t,{DST:Qf}),is=({c0:t,c1:e})=>q(...[e,
t].flatMap(n=>[n.c2,n.c1,n.c0]).flatMap(n=>[n.c1,n.c0]).map(n=>oe(n,el))),_r=()=>ye(It(64))%(pa.ORDER-1n)+1n;function as(t,e){let n=_r();return t.multiply(n).add(
t.multiply(pa.sub(e,n)))}var xn=class t{constructor(e,n){this.bytes=e,this.hex=$(e),this.point=n}static from(e){let n=e&&ss(e);return e&&n&&new t(e,n)}signed(e,n){
let r=os(n);return r!==null&&ua.eql(Xe.pairingBatch([{g1:r.negate(),g2:da.Point.BASE},{g1:Or(e),g2:this.point}]),ua.ONE)}},jn=null;function ae(t){if(!jn||jn.hex!==
t){let e=Ve(String(t).trim());if(jn=xn.from(e),!jn)throw new TypeError("this is not the key of a cluster"+(e?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return jn}var W=class t{#e;constructor(e){v(typeof e=="object"&&e!==null&&!Array.isArray(e),"encoding","expected a JSON object"),this.#e=e}object(e){return new t(this.#e[e])}any(e){
return this.#e[e]??null}array(e){let n=this.#e[e]??[];return v(Array.isArray(n),"encoding",`${e} is not an array`),n}flag(e){return this.any(e)!==null&&this.boolean(
e)}boolean(e){let n=this.#e[e];return v(typeof n=="boolean","encoding",`${e} is neither true nor false`),n}integer(e){let n=this.#e[e]??0;return v(typeof n=="nu\
mber"&&Number.isSafeInteger(n)&&n>=0,"encoding",`${e} is not an integer from 0 to 2^53 - 1`),n}string(e){let n=this.#e[e]??"";return v(typeof n=="string","encod\
ing",`${e} is not a string`),n}base64(e){let n=at(this.string(e));return v(n,"encoding",`${e} is not base64`),n}hex(e,n){let r=(this.#e[e]??null)===null?new Uint8Array(
n??0):Ve(this.string(e));return v(r,"encoding",`${e} is not hexadecimal`),v(n===void 0||r.length===n,"encoding",`${e} does not have ${n} bytes`),r}};var sn=ze(Ne({header:Dt,certificate:le,key:le,members:ge}));function Ir(t,e,n){let r=n&&xn.from(Ve(n.named));return!r||r.hex===e.hex||!r.signed(n.message,n.certificate)?
new ie("key",t):Object.assign(new ie("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function ba(t,e,n){e.forEach(
({header:s,key:i,members:a},c)=>{v(s.last&&F(s.next,Z("abad/next/v1",i,a)),"key","a link's block does not name its key"),v(c===0||s.era>e[c-1].header.era,"key",
"the links are not in the order of their eras")});let r=[],o=t;for(let s of e.slice(e.findLastIndex(i=>F(i.key,t.bytes))+1)){if(!o.signed(yr(s.header),s.certificate))
throw r.length===0?Ir("the links do not begin with the trusted key",o,n):new ie("key","a link is not signed by the key before it");r.push({era:s.header.era,key:o});
let i=xn.from(s.key);v(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:r}}function Nr(t,e,n,r){let{key:o,earlier:s}=ba(t,e,n);if(n.named!==""&&n.named!==
o.hex)throw Ir("the proof names a key that does not follow from the trusted one",o,n);return v(o.signed(n.message,n.certificate),"certificate",`the ${r} is not \
signed by this key`),{key:o,earlier:s}}function cs(t,e){let n=ae(t),r=new W(e),o=r.string("key"),s=ba(n,Se(sn,r.base64("links"),"encoding"));return v(s.key.hex===
o,"key","the links do not lead to the named key"),{key:o}}var Fn=({topic:t,value:e})=>q("abad/attested/v1",Z(t),Z(e));function tl(t,e){let n=ae(t),r=new W(e),o=r.string("name"),s=r.boolean("value"),i=r.object("proof"),
a=i.string("key"),c=i.hex("certificate"),f=q("abad/decided/v1",i.hex("cluster",32),it(i.integer("era")),Z(o),Uint8Array.of(Number(s))),l=n.signed(f,c);if(!l&&a!==
""&&a!==n.hex)throw Ir("the decision names another key",n,{named:a,message:f,certificate:c});return v(l,"certificate","the decision is not signed by this key"),
{name:o,value:s}}function nl(t,e){let n=ae(t),r=new W(e),o={topic:r.string("topic"),value:r.base64("value")};return v(n.signed(Fn(o),r.hex("certificate")),"cert\
ificate","the attestation is not signed by this key"),o}function rl(t,e){let n=ae(t),r=new W(e),o=r.integer("round"),s=r.hex("signature"),i=Z(s);return v(r.string(
"randomness")===$(i),"value","the randomness is not the hash of the signature"),v(n.signed(Z(it(o)),s),"certificate","the round is not signed by this key"),{round:o,
randomness:i}}var Ht=BigInt(0),he=BigInt(1),fs=BigInt(2),ol=BigInt(8);function sl(t,e,n,r){let o=t.sqr(n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),a=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));
return t.eql(i,a)}function il(t,e={}){let n=Br("edwards",t,e,e.FpFnLE),{Fp:r,Fn:o}=n,s=n.CURVE,{h:i}=s;pt(e,{},{uvRatio:"function"});let a=fs<<BigInt(o.BYTES*8)-
he,c=w=>r.create(w),f=e.uvRatio||((w,b)=>{try{return{isValid:!0,value:r.sqrt(r.div(w,b))}}catch{return{isValid:!1,value:Ht}}});if(!sl(r,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(w,b,g=!1){let y=g?he:Ht;return hr("coordinate "+w,b,y,a),b}function u(w){if(!(w instanceof p))throw new Error("E\
xtendedPoint expected")}let h=Ct((w,b)=>{let{X:g,Y:y,Z:E}=w,k=w.is0();b==null&&(b=k?ol:r.inv(E));let A=c(g*b),_=c(y*b),U=r.mul(E,b);if(k)return{x:Ht,y:he};if(U!==
he)throw new Error("invZ was invalid");return{x:A,y:_}}),d=Ct(w=>{let{a:b,d:g}=s;if(w.is0())throw new Error("bad point: ZERO");let{X:y,Y:E,Z:k,T:A}=w,_=c(y*y),U=c(
E*E),B=c(k*k),T=c(B*B),L=c(_*b),I=c(B*c(L+U)),x=c(T+c(g*c(_*U)));if(I!==x)throw new Error("bad point: equation left != right (1)");let S=c(y*E),N=c(k*A);if(S!==
N)throw new Error("bad point: equation left != right (2)");return!0});class p{constructor(b,g,y,E){this.X=l("x",b),this.Y=l("y",g),this.Z=l("z",y,!0),this.T=l("\
t",E),Object.freeze(this)}static CURVE(){return s}static fromAffine(b){if(b instanceof p)throw new Error("extended point not allowed");let{x:g,y}=b||{};return l(
"x",g),l("y",y),new p(g,y,he,c(g*y))}static fromBytes(b,g=!1){let y=r.BYTES,{a:E,d:k}=s;b=Uo(Lt(b,y,"point")),en(g,"zip215");let A=Uo(b),_=b[y-1];A[y-1]=_&-129;
let U=ve(A),B=g?a:r.ORDER;hr("point.y",U,Ht,B);let T=c(U*U),L=c(T-he),I=c(k*T-E),{isValid:x,value:S}=f(L,I);if(!x)throw new Error("bad point: invalid y coordina\
te");let N=(S&he)===he,D=(_&128)!==0;if(!g&&S===Ht&&D)throw new Error("bad point: x=0 and x_0=1");return D!==N&&(S=c(-S)),p.fromAffine({x:S,y:U})}static fromHex(b,g=!1){
return p.fromBytes(ne("point",b),g)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(b=8,g=!0){return m.createCache(this,b),g||this.
multiply(fs),this}assertValidity(){d(this)}equals(b){u(b);let{X:g,Y:y,Z:E}=this,{X:k,Y:A,Z:_}=b,U=c(g*_),B=c(k*E),T=c(y*_),L=c(A*E);return U===B&&T===L}is0(){return this.
equals(p.ZERO)}negate(){return new p(c(-this.X),this.Y,this.Z,c(-this.T))}double(){let{a:b}=s,{X:g,Y:y,Z:E}=this,k=c(g*g),A=c(y*y),_=c(fs*c(E*E)),U=c(b*k),B=g+y,
T=c(c(B*B)-k-A),L=U+A,I=L-_,x=U-A,S=c(T*I),N=c(L*x),D=c(T*x),G=c(I*L);return new p(S,N,G,D)}add(b){u(b);let{a:g,d:y}=s,{X:E,Y:k,Z:A,T:_}=this,{X:U,Y:B,Z:T,T:L}=b,
I=c(E*U),x=c(k*B),S=c(_*y*L),N=c(A*T),D=c((E+k)*(U+B)-I-x),G=N-S,O=N+S,R=c(x-g*I),C=c(D*G),H=c(O*R),j=c(D*R),de=c(G*O);return new p(C,H,de,j)}subtract(b){return this.
add(b.negate())}multiply(b){if(!o.isValidNot0(b))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:g,f:y}=m.cached(this,b,E=>Me(p,E));return Me(
p,[g,y])[0]}multiplyUnsafe(b,g=p.ZERO){if(!o.isValid(b))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return b===Ht?p.ZERO:this.is0()||b===he?this:
m.unsafe(this,b,y=>Me(p,y),g)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return m.unsafe(this,s.n).is0()}toAffine(b){return h(this,b)}clearCofactor(){
return i===he?this:this.multiplyUnsafe(i)}toBytes(){let{x:b,y:g}=this.toAffine(),y=r.toBytes(g);return y[y.length-1]|=b&he?128:0,y}toHex(){return $(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(b){
return Me(p,b)}static msm(b,g){return yn(p,o,b,g)}_setWindowSize(b){this.precompute(b)}toRawBytes(){return this.toBytes()}}p.BASE=new p(s.Gx,s.Gy,he,c(s.Gx*s.Gy)),
p.ZERO=new p(Ht,he,he,Ht),p.Fp=r,p.Fn=o;let m=new bn(p,o.BITS);return p.BASE.precompute(8),p}var Ur=class{constructor(e){this.ep=e}static fromBytes(e){pn()}static fromHex(e){
pn()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(e){return this.
ep.toAffine(e)}toHex(){return $(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(e){return this.assertSame(e),
this.init(this.ep.add(e.ep))}subtract(e){return this.assertSame(e),this.init(this.ep.subtract(e.ep))}multiply(e){return this.init(this.ep.multiply(e))}multiplyUnsafe(e){
return this.init(this.ep.multiplyUnsafe(e))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(e,n){return this.
init(this.ep.precompute(e,n))}toRawBytes(){return this.toBytes()}};function al(t,e,n={}){if(typeof e!="function")throw new Error('"hash" function param is requi\
red');pt(n,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:r}=n,{BASE:o,Fp:s,Fn:i}=t,
a=n.randomBytes||It,c=n.adjustScalarBytes||(B=>B),f=n.domain||((B,T,L)=>{if(en(L,"phflag"),T.length||L)throw new Error("Contexts/pre-hash are not supported");return B});
function l(B){return i.create(ve(B))}function u(B){let T=y.secretKey;B=ne("private key",B,T);let L=ne("hashed private key",e(B),2*T),I=c(L.slice(0,T)),x=L.slice(
T,2*T),S=l(I);return{head:I,prefix:x,scalar:S}}function h(B){let{head:T,prefix:L,scalar:I}=u(B),x=o.multiply(I),S=x.toBytes();return{head:T,prefix:L,scalar:I,point:x,
pointBytes:S}}function d(B){return h(B).pointBytes}function p(B=Uint8Array.of(),...T){let L=Y(...T);return l(e(f(L,ne("context",B),!!r)))}function m(B,T,L={}){B=
ne("message",B),r&&(B=r(B));let{prefix:I,scalar:x,pointBytes:S}=h(T),N=p(L.context,I,B),D=o.multiply(N).toBytes(),G=p(L.context,D,S,B),O=i.create(N+G*x);if(!i.isValid(
O))throw new Error("sign failed: invalid s");let R=Y(D,i.toBytes(O));return Lt(R,y.signature,"result")}let w={zip215:!0};function b(B,T,L,I=w){let{context:x,zip215:S}=I,
N=y.signature;B=ne("signature",B,N),T=ne("message",T),L=ne("publicKey",L,y.publicKey),S!==void 0&&en(S,"zip215"),r&&(T=r(T));let D=N/2,G=B.subarray(0,D),O=ve(B.
subarray(D,N)),R,C,H;try{R=t.fromBytes(L,S),C=t.fromBytes(G,S),H=o.multiplyUnsafe(O)}catch{return!1}if(!S&&R.isSmallOrder())return!1;let j=p(x,C.toBytes(),R.toBytes(),
T);return C.add(R.multiplyUnsafe(j)).subtract(H).clearCofactor().is0()}let g=s.BYTES,y={secretKey:g,publicKey:g,signature:2*g,seed:g};function E(B=a(y.seed)){return Lt(
B,y.seed,"seed")}function k(B){let T=U.randomSecretKey(B);return{secretKey:T,publicKey:d(T)}}function A(B){return rt(B)&&B.length===i.BYTES}function _(B,T){try{
return!!t.fromBytes(B,T)}catch{return!1}}let U={getExtendedPublicKey:h,randomSecretKey:E,isValidSecretKey:A,isValidPublicKey:_,toMontgomery(B){let{y:T}=t.fromBytes(
B),L=y.publicKey,I=L===32;if(!I&&L!==57)throw new Error("only defined for 25519 and 448");let x=I?s.div(he+T,he-T):s.div(T-he,T+he);return s.toBytes(x)},toMontgomerySecret(B){
let T=y.secretKey;Lt(B,T);let L=e(B.subarray(0,T));return c(L).subarray(0,T)},randomPrivateKey:E,precompute(B=8,T=t.BASE){return T.precompute(B,!1)}};return Object.
freeze({keygen:k,getPublicKey:d,sign:m,verify:b,utils:U,Point:t,lengths:y})}function cl(t){let e={a:t.a,d:t.d,p:t.Fp.ORDER,n:t.n,h:t.h,Gx:t.Gx,Gy:t.Gy},n=t.Fp,r=Ae(
e.n,t.nBitLength,!0),o={Fp:n,Fn:r,uvRatio:t.uvRatio},s={randomBytes:t.randomBytes,adjustScalarBytes:t.adjustScalarBytes,domain:t.domain,prehash:t.prehash,mapToCurve:t.
mapToCurve};return{CURVE:e,curveOpts:o,hash:t.hash,eddsaOpts:s}}function fl(t,e){let n=e.Point;return Object.assign({},e,{ExtendedPoint:n,CURVE:t,nBitLength:n.Fn.
BITS,nByteLength:n.Fn.BYTES})}function ya(t){let{CURVE:e,curveOpts:n,hash:r,eddsaOpts:o}=cl(t),s=il(e,n),i=al(s,r,o);return fl(t,i)}var ll=BigInt(0),wt=BigInt(1),ga=BigInt(2),l0=BigInt(3),ul=BigInt(5),hl=BigInt(8),En=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
Zn={p:En,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:hl,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function dl(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),
s=En,a=t*t%s*t%s,c=Ye(a,ga,s)*a%s,f=Ye(c,wt,s)*t%s,l=Ye(f,ul,s)*f%s,u=Ye(l,e,s)*l%s,h=Ye(u,n,s)*u%s,d=Ye(h,r,s)*h%s,p=Ye(d,o,s)*d%s,m=Ye(p,o,s)*d%s,w=Ye(m,e,s)*
l%s;return{pow_p_5_8:Ye(w,ga,s)*t%s,b2:a}}function pl(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}var ls=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function ds(t,e){let n=En,r=te(e*e*e,n),o=te(r*r*e,n),s=dl(t*o).pow_p_5_8,i=te(t*r*s,n),a=te(e*i*i,n),c=i,f=te(i*ls,n),l=a===t,u=a===
te(-t,n),h=a===te(-t*ls,n);return l&&(i=c),(u||h)&&(i=f),bt(i,n)&&(i=te(-i,n)),{isValid:l||u,value:i}}var $t=Ae(Zn.p,{isLE:!0}),ml=Ae(Zn.n,{isLE:!0}),bl={...Zn,
Fp:$t,hash:Qt,adjustScalarBytes:pl,uvRatio:ds},ce=ya(bl);var us=ls,yl=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),gl=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),wl=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),xl=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),wa=t=>ds(wt,t),El=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),hs=t=>ce.Point.
Fp.create(ve(t)&El);function xa(t){let{d:e}=Zn,n=En,r=b=>$t.create(b),o=r(us*t*t),s=r((o+wt)*wl),i=BigInt(-1),a=r((i-e*o)*r(o+e)),{isValid:c,value:f}=ds(s,a),l=r(
f*t);bt(l,n)||(l=r(-l)),c||(f=l),c||(i=o);let u=r(i*(o-wt)*xl-a),h=f*f,d=r((f+f)*a),p=r(u*yl),m=r(wt-h),w=r(wt+h);return new ce.Point(r(d*w),r(m*p),r(p*w),r(d*m))}
function Bl(t){re(t,64);let e=hs(t.subarray(0,32)),n=xa(e),r=hs(t.subarray(32,64)),o=xa(r);return new ct(n.add(o))}var ct=class t extends Ur{constructor(e){super(
e)}static fromAffine(e){return new t(ce.Point.fromAffine(e))}assertSame(e){if(!(e instanceof t))throw new Error("RistrettoPoint expected")}init(e){return new t(
e)}static hashToCurve(e){return Bl(ne("ristrettoHash",e,64))}static fromBytes(e){re(e,32);let{a:n,d:r}=Zn,o=En,s=E=>$t.create(E),i=hs(e);if(!F($t.toBytes(i),e)||
bt(i,o))throw new Error("invalid ristretto255 encoding 1");let a=s(i*i),c=s(wt+n*a),f=s(wt-n*a),l=s(c*c),u=s(f*f),h=s(n*r*l-u),{isValid:d,value:p}=wa(s(h*u)),m=s(
p*f),w=s(p*m*h),b=s((i+i)*m);bt(b,o)&&(b=s(-b));let g=s(c*w),y=s(b*g);if(!d||bt(y,o)||g===ll)throw new Error("invalid ristretto255 encoding 2");return new t(new ce.
Point(b,g,wt,y))}static fromHex(e){return t.fromBytes(ne("ristrettoHex",e,32))}static msm(e,n){return yn(t,ce.Point.Fn,e,n)}toBytes(){let{X:e,Y:n,Z:r,T:o}=this.
ep,s=En,i=w=>$t.create(w),a=i(i(r+n)*i(r-n)),c=i(e*n),f=i(c*c),{value:l}=wa(i(a*f)),u=i(l*a),h=i(l*c),d=i(u*h*o),p;if(bt(o*d,s)){let w=i(n*us),b=i(e*us);e=w,n=b,
p=i(u*gl)}else p=h;bt(e*d,s)&&(n=i(-n));let m=i((r-n)*p);return bt(m,s)&&(m=i(-m)),$t.toBytes(m)}equals(e){this.assertSame(e);let{X:n,Y:r}=this.ep,{X:o,Y:s}=e.ep,
i=f=>$t.create(f),a=i(n*s)===i(r*o),c=i(r*s)===i(n*o);return a||c}is0(){return this.equals(t.ZERO)}};ct.BASE=new ct(ce.Point.BASE);ct.ZERO=new ct(ce.Point.ZERO);
ct.Fp=$t;ct.Fn=ml;var vl={Point:ct};function Q(t,e){let[n,r,o]=t;if(!(e<=1&&Number.isInteger(r)&&(Array.isArray(o)?o[r]===n:n===void 0&&o===void 0))&&[...t].slice(e).some(i=>i!==void 0))throw new TypeError(
`too many arguments: this call takes ${e>0?`at most ${e}`:"none"}`)}function Sl(t){if(typeof t!="object"||t===null)return!1;let e=Object.getPrototypeOf(t);return e===
null||Object.getPrototypeOf(e)===null&&Object.keys(e).length===0}function me(t,e){let n=Object.keys(e).join(", "),r={};if(!Sl(t))throw new TypeError(`the option\
s are not a plain object like {${n}}`);for(let[o,s]of Object.entries(t)){if(!Object.hasOwn(e,o))throw new TypeError(`unknown option${/^\w{1,20}$/.test(o)?" "+o:
""}: this call takes ${n}`);let i=s===void 0?void 0:e[o](s,o);i!==void 0&&(r[o]=i)}return r}var xt=t=>(e,n)=>e===null?void 0:t(e,n),an=xt((t,e)=>{if(typeof t!="\
boolean")throw new TypeError(`${e} is neither true nor false`);return t}),cn=xt((t,e)=>{let{aborted:n,addEventListener:r}=Object(t);if(typeof n!="boolean"||typeof r!=
"function")throw new TypeError(`${e} is not an AbortSignal`);return t}),Kt=t=>(e,n)=>{if(!Number.isSafeInteger(e)||Number(e)<t)throw new TypeError(`${n} is not \
an integer from ${t} on`);return e},kl=/^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d)?)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)?)?$/i,Al=1e11;function Tl(t){let[,e,n,r="",o=""]=kl.
exec(t)??[];if(!e){let i=new Date(t);return t===i.toUTCString()||t===i.toString()?i.getTime():NaN}if(new Date(e).getUTCDate()!==Number(e.slice(-2)))return NaN;let s=Number(
r.slice(0,3).padEnd(3,"0"))+Number(/[1-9]/.test(r.slice(3)));return Date.parse(n?`${e}T${n}${o.toUpperCase()}`:e)+s}var ps=xt((t,e)=>{let n=NaN;typeof t=="strin\
g"?n=Tl(t.trim()):typeof t=="number"&&(t===0||t>=Al)?n=t:Object.prototype.toString.call(t)==="[object Date]"&&(n=Number(t));let r=new Date(n),o=r.getUTCFullYear();
if(!(o>=0&&o<=9999))throw new TypeError(`${e} is not a valid Date, Unix milliseconds, or a text like "2027-01-31" or "2027-01-31T12:00:00Z"`);return r});function qe(t){let e=Object.prototype.toString.call(t);return e==="[object ArrayBuffer]"?new Uint8Array(t):e==="[object Uint8Array]"&&ArrayBuffer.isView(t)?new Uint8Array(
t.buffer,t.byteOffset,t.byteLength):null}var Ol=1<<20;function We(t,e){let n=typeof t=="string"?t:qe(t);if(n===null)throw new TypeError(`${e} is neither text no\
r bytes`);if(n.length>Ol)throw new TypeError(`${e} is too large`);return typeof n=="string"?n.replace(/^\uFEFF/,""):new TextDecoder(n[0]===255?"utf-16le":n[0]===
254?"utf-16be":"utf-8").decode(n)}var _l=/PRIVATE KEY-----|PuTTY-User-Key-File|b3BlbnNzaC1rZXktdj|CAQ[AE]wBQYDK2VwBCIE|LS0tLS1CRUdJTiB(PUEVOU1NI|QUklWQVRF)/,Pe=t=>_l.
test(t);var Ea=32,Ba=q("\0\0\0\vssh-ed25519\0\0\0 "),va=Uint8Array.of(48,42,48,5,6,3,43,101,112,3,33,0),Il=/^(---- BEGIN SSH2 PUBLIC KEY ----|-----BEGIN PUBLIC KEY-----)$/,
Nl=/^(---- END SSH2 PUBLIC KEY ----|-----END PUBLIC KEY-----)$/,Ul=/^(sk-)?(ssh-(ed25519|rsa|dss)|ecdsa-sha2-nistp\d{3})(-cert-v01)?(@openssh\.com)?$/,Rl=/=|(^|,)(restrict|cert-authority|verify-required|no-touch-required|(no-)?(pty|user-rc|(agent|port|x11)-forwarding))(,|$)/i,
Ll=/AAAA[A-Za-z0-9+/]{60}/,jt='a public key like "ssh-ed25519 AAAA..."',Cl=t=>new TypeError(`this key has the type ${t}: writers have plain Ed25519 keys, not ce\
rtificates or keys on a security token`),Rr=(t,e)=>e?.length===t.length+Ea&&F(e.subarray(0,t.length),t)?e.slice(t.length):null;function Ml(t){let e=t.split(/\s+/),
n=e.findIndex(o=>Ul.test(o));if(t.startsWith("SHA256:"))throw new TypeError(`this is a fingerprint, and not ${jt}`);if(t.startsWith("{"))throw new TypeError(`th\
is is JSON, such as a JWK, and not ${jt}`);if(t.startsWith("-----BEGIN "))throw new TypeError(`this is a certificate or another kind of PEM, and not ${jt}`);if(n<
0)throw new TypeError(`this is not ${jt}, or the content of a file with one`);if(Ll.test(e.slice(n+2).join(" "))||(e[n+1]??"").includes("ssh-"))throw new TypeError(
"one line has several keys: give each a line of its own");if(e[n]!=="ssh-ed25519")throw Cl(e[n]);if(n>1||n===1&&Rl.test(e[0]))throw new TypeError("this line of \
authorized_keys or allowed_signers has options before the key, which a topic cannot enforce: remove them");let r=Rr(Ba,at(e[n+1]??""));if(!r)throw new TypeError(
"this public key is damaged");return r}function Dl(t){let e=t.filter((o,s)=>!o.includes(":")&&!t[s-1]?.endsWith("\\")),n=at(e.join("")),r=Rr(Ba,n)??Rr(va,n);if(!r)
throw new TypeError("this public key of RFC 4716 or PEM is damaged, or is not an Ed25519 key");return r}function Lr(t){let e=qe(t),n=Rr(va,e);if(n)return[n];if(e?.
length===Ea)throw new TypeError(`32 raw bytes could be a private key: pass ${jt}, or its export as "spki"`);if(!e&&typeof t!="string")throw new TypeError(`this \
is not ${jt}: pass the publicKey of a signer, or the export of a CryptoKey or KeyObject as "spki"`);let r=We(t,"the key");if(Pe(r)||e&&Pe(Le(e)))throw new TypeError(
`this is a private key, and not ${jt}`);let o=[],s=null;for(let i of r.split(/[\r\n]+/).map(a=>a.trim()))s&&Nl.test(i)?(o.push(Dl(s)),s=null):s?s.push(i):Il.test(
i)?s=[]:i!==""&&!i.startsWith("#")&&o.push(Ml(i));if(s)throw new TypeError("this public key of RFC 4716 or PEM lacks its last line");if(o.length===0)throw new TypeError(
`this is empty, and not ${jt}`);return o}var Bn="ssh-ed25519",Ta="abad-entry",Oa="sha512",Sa=`-----BEGIN SSH SIGNATURE-----
`,ka=`-----END SSH SIGNATURE-----
`,ql=32,Aa=64,Pl=255,Hl=100,$l=512,He=(...t)=>q(...t.flatMap(e=>{let n=q(e),r=new Uint8Array(4);return Ie(r).setUint32(0,n.length),[r,n]})),Ft=t=>`${Bn} ${Le(He(
Bn,t))}`,vn="ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"+"A".repeat(43);function ms(t){let e=t.length===vn.length?at(t.slice(Bn.length+1))?.slice(-ql):null;return e&&
Ft(e)===t?e:null}function Je(t){let e=typeof t=="string"&&ms(t);if(e)return{text:t,bytes:e};let[n,...r]=Lr(t),o=Ft(n);if(r.some(s=>Ft(s)!==o))throw new TypeError(
"this has several keys, where one is needed");return{text:o,bytes:n}}function Kl(t){return Q(arguments,1),"SHA256:"+Le(Z(He(Bn,Je(t).bytes))).replace("=","")}var Et=t=>t.
length<=Pl&&t.split("/").every(e=>/^[a-z0-9._@:+-]+$/.test(e)&&e!=="."&&e!==".."),fn=t=>t?`owner ${t.owner}
`+[...t.writers,...t.anybody?["anybody"]:[]].map(e=>`writer ${e}
`).join(""):"",Gn=({owner:t,writers:e,anybody:n})=>t!==vn&&e.length<=(n?0:Hl),jl=/^abad-entry\/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce [\w-]{1,64}\n(?:if-(count|version) (0|[1-9]\d{0,15})\n)?\n$/;
function _a(t){let[,e,n,r,o="0"]=jl.exec(t)??[];return!e||!Number.isSafeInteger(Number(o))?null:{cluster:e,topic:n,change:r==="version",ifCount:r==="count"?Number(
o):null}}function Ia(t,e){let n=t.length<=$l&&at(t.slice(Sa.length,-ka.length).replaceAll(`
`,""))?.slice(-Aa);if(!n||n.length!==Aa)return null;let r=q("SSHSIG\0\0\0",He(He(Bn,e),Ta,ee,Oa,He(Bn,n)));return t===Sa+Le(r).replace(/.{1,70}/g,`$&
`)+ka?n:null}var bs=t=>q("SSHSIG",He(Ta,ee,Oa,Qt(t)));function Cr(t,e,n){let{Point:r}=ce,o=n.subarray(0,32),s=ve(n.subarray(32)),i=r.Fn.create(ve(Qt(q(o,t,bs(e)))));
try{return r.BASE.multiplyUnsafe(s).subtract(r.fromBytes(t,!0).multiplyUnsafe(i)).subtract(r.fromBytes(o,!0)).isSmallOrder()}catch{return!1}}var Zt=32,ys=72,Fl=16,Zl=0,Gl=1,Vl=80,zl=88,gs=98,Sn=new Uint8Array(Zt);function Dr({topic:t,writer:e,changes:n}){let r=Z(n?"c":e?"w":"e",e?Je(e).bytes:Sn,t);return r.
set(Z(t).subarray(0,3)),r}var qr=(t,e)=>q(e.digest,Je(e.writer).bytes,...[e.block,e.index,e.time,e.number].map(it),Uint8Array.of(e.change?1:0,t.length),t,fn(e.policy));
function Pr(t){let e=n=>t.length<gs?0:Number(Ie(t).getBigUint64(n));return{number:e(zl),time:e(Vl)}}function Na(t){let e=new TextDecoder().decode(t.subarray(gs+
t[gs-1])).split(`
`).slice(0,-1),[n,...r]=e.map(s=>s.slice(s.indexOf(" ")+1)),o=r[0]==="anybody";return{owner:n,writers:o?[]:r,anybody:o}}function Hr(t,e,n){let r={count:0n,root:Sn},
o=0;for(let s=t;!F(s,Sn);o++){let i=n[o];if(v(i&&F(Z(i),s),"list","the path does not lead from the signed root"),i[0]===Gl&&i.length===1+Fl*Zt&&o<2*Zt){let c=1+
Zt*(o%2?e[o>>1]&15:e[o>>1]>>4);s=i.subarray(c,c+Zt);continue}v(i[0]===Zl&&i.length%ys===1,"list","a node of the map is malformed");let a=1;for(;a<i.length&&!F(i.
subarray(a,a+Zt),e);)a+=ys;a<i.length&&(r={count:Ie(i).getBigUint64(a+Zt),root:i.subarray(a+Zt+8,a+ys)}),s=Sn}return v(o===n.length,"list","the path is too long"),
r}function $r(t,e,n,r){let o=e+n.length,s=new Map,i=0;function a(c,f){if(c===f)return Sn;let l=s.get(`${c} ${f}`);if(l)return l;if(f<=e||c>=o)l=r[i++]??Sn;else if(f-
c===1)l=wr(n[c-e]);else{let u=Ua(c,f);l=Cn(a(c,u),a(u,f))}return s.set(`${c} ${f}`,l),l}return v(F(a(0,t.count),t.root)&&i===r.length,"range","the entries are n\
ot those of the signed list"),a}function Ua(t,e){let n=1;for(;2*n<e-t;)n*=2;return t+n}function Mr(t,e,n,r){if(e<=n||t>=r)return[[t,e]];if(t>=n&&e<=r)return[];let o=Ua(
t,e);return[...Mr(t,o,n,r),...Mr(o,e,n,r)]}var Ra=1e3,La=32;function Kr(t){let e=t??vn;return v(typeof e=="string"&&ms(e),"encoding","a writer's key is malformed"),e}var ws=t=>({owner:Kr(t.any("owner")),
writers:t.array("writers").map(Kr),anybody:t.flag("anybody")});function Yl(t){let e=new W(t??{});return{number:e.integer("number"),block:e.integer("block"),index:e.
integer("index"),time:e.integer("time"),writer:Kr(e.any("writer")),digest:e.hex("digest",La),change:e.flag("change"),policy:e.any("policy")===null?null:ws(e.object(
"policy")),pruned:e.flag("pruned"),header:e.string("header"),value:e.base64("value"),signature:e.string("signature")}}function Bt(t){let e=new W(t),n=e.array("e\
ntries");v(n.length<=Ra,"encoding",`the page has more than ${Ra} entries`);let r={cluster:$(e.hex("cluster",La)),topic:e.string("topic"),writer:e.any("writer")===
null?null:Kr(e.any("writer")),changes:e.flag("changes"),height:e.integer("height"),count:e.integer("count"),offset:e.integer("offset"),entries:n.map(Yl),named:e.
string("key"),proof:e.base64("proof")};return v(Et(r.topic),"encoding","no topic can have this name"),v(!(r.changes&&r.writer),"encoding","the page is of two li\
sts"),r}var Xl=Ne({header:Dt,root:ge,certificate:le,links:sn},{links:[]}),ln=Ne({head:Xl,nodes:ze(le),hashes:ze(ge),before:le},{nodes:[],hashes:[],before:ee}),Ca=({from:t,
since:e},{number:n,time:r})=>n<(t??0)||r<new Date(e||0).getTime();function Wl(t,e){let{policy:n}=e,r=`entry ${e.number}`;if(v(e.change||!n||e.number===1&&fn(n)===
`owner ${e.writer}
`,"entry",`${r} cannot have set this policy`),e.pruned&&e.header===""&&e.value.length===0&&e.signature==="")return;let o=Je(e.writer).bytes,s=_a(e.header),i=Ia(
e.signature,o),a=q(e.header,e.value);v(s&&i&&e.value.length>0&&e.writer!==vn,"entry",`${r} is malformed`),v(!e.pruned&&F(Z(o,a),e.digest),"entry",`${r}: its hea\
der, value, writer and digest do not fit together`),v(s.cluster===t.cluster&&s.topic===t.topic,"entry",`${r} is signed for another cluster or topic`),v(e.change===
s.change&&(!e.change||n&&Gn(n)&&F(e.value,q(fn(n)))),"entry",`${r} is not the change that is signed`),v(s.ifCount===null||s.ifCount+1===e.number,"entry",`${r} i\
s signed for another number`),v(Cr(o,a,i),"entry",`${r}: the signature does not match the message and the writer's key`)}var vt=class{query;count=0;#e;#t;#n;constructor(e,n){
if(this.#e=e===null?null:ae(e),this.query={...n,...n.writer&&{writer:Je(n.writer).text}},n.since&&Number.isNaN(new Date(n.since).getTime()))throw new TypeError(
"since is not a time")}check(e){let n=Bt(e),r=this.#e&&Se(ln,n.proof,"encoding"),{cluster:o,topic:s,writer:i,changes:a,height:c,count:f,offset:l,entries:u}=n,h=l+
u.length;this.#r(n);for(let p of u)Wl(n,p);let d=this.#e&&r&&this.#o(this.#e,n,r);return d&&(this.count=f),u.length>0&&([this.count,this.#t,this.#n]=[Math.max(this.
count,h),u.at(-1),d?.root]),(u.length>0||this.query.last)&&(this.query={topic:s,...i&&{writer:i},...a&&{changes:a},offset:h}),{cluster:o,topic:s,height:c,count:f,
offset:l,end:h>=f,signed:d?.signed??null,entries:u.map(({number:p,block:m,index:w,time:b,writer:g,digest:y,change:E,policy:k,pruned:A,value:_})=>({number:p,block:m,
index:w,time:new Date(b),writer:g,digest:$(y),change:E,policy:k,pruned:A,value:A?null:_}))}}#r({topic:e,writer:n,changes:r,count:o,offset:s,entries:i}){let a=this.
query,c=!n&&!r;v(e===a.topic&&r===!!a.changes&&n===(a.writer||null),"order","the page is of another topic or list"),v(o>=this.count,"order",`the list has shrunk\
 from ${this.count} entries to ${o}`);let f=s;a.last?f=o-Math.min(o,a.last):a.from&&c?f=Math.min(a.from-1,o):!a.from&&!a.since&&(f=Math.min(a.offset??0,o)),v(s===
f&&i.length<=o-s&&(i.length>0||s===o),"order",`the page has ${i.length} of ${o} entries after the first ${s}, and should begin after ${f}`),i.forEach((l,u)=>{let h=i[u-
1]??this.#t;v((!c||l.number===s+u+1)&&!Ca(a,l)&&(!n||l.writer===n)&&(r?l.policy:!l.change),"order",`entry ${l.number} does not belong at place ${s+u+1} of the l\
ist`),v(!h||h.block<l.block||h.block===l.block&&h.index<l.index,"order",`entry ${l.number} is not after entry ${h?.number} in the log`)})}#o(e,n,{head:r,nodes:o,
hashes:s,before:i}){let{count:a,offset:c}=n,{header:f}=r,l=Z(f.encoded),u=this.query;v(f.height===BigInt(n.height)&&$(f.cluster)===n.cluster,"block","the head i\
s of another block or cluster than the page");let h=Hr(r.root,Dr(n),o);v(h.count===BigInt(a),"range",`the list has ${h.count} entries, not ${a}`),v(c>0==i.length>
0,"range","the record before the entries is missing, or there can be none");let d=n.entries.map(w=>qr(n.topic,w)),p=$r({count:a,root:h.root},Math.max(c-1,0),c>0?
[i,...d]:d,s);v(!this.#n||F(this.#n,p(0,c)),"range","the page continues other entries than those before it: has there been a forced restart?"),v(c===0||!(u.from||
u.since)||Ca(u,Pr(i)),"range","the page leaves out the entry before it");let{key:m}=Nr(e,r.links,{named:n.named,message:q("abad/topics/v1",l,r.root),certificate:r.
certificate},"head");return{root:p(0,c+d.length),signed:{era:Number(f.era),time:new Date(Number(f.time)),hash:$(l),key:m.hex}}}};var Jl=0xe677d21fdbff;function Ma(t,e){if(e!==void 0&&!(Number.isSafeInteger(e)&&Number(e)>=1))throw new TypeError(`${t} is not an integer from 1 on`);return Number(
e??0)}function Da(t,e){if(e===void 0)return 0;let n=typeof e=="string"&&/^\d{4}-\d\d-\d\d($|[T ]\d\d:)/.test(e)?e:"",r=n.slice(0,10),o=e instanceof Date?e.getTime():
Date.parse(n);if(Number.isNaN(o)||n&&new Date(r).toISOString().slice(0,10)!==r)throw new TypeError(`${t} is neither a Date nor a text like "2027-01-31" or "2027\
-01-31T12:00:00Z"`);return Math.max(1,o+Number(/\.\d{3}0*[1-9]/.test(n)))}var St=class t{constructor({from:e,to:n,since:r,until:o}){this.from=e,this.to=n,this.since=
r,this.until=o}static of(e={}){if(Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError("a range is an object with from, to, since or until");
let{from:n,to:r,since:o,until:s,...i}=e,[a]=Object.keys(i);if(a!==void 0)throw new TypeError(`a range has from, to, since and until, but no ${JSON.stringify(a)}`);
let c=new t({from:Ma("from",n),to:Ma("to",r),since:Da("since",o),until:Da("until",s)});if(c.#e)throw new TypeError(c.#e);return c}static statedBy(e){let n=new W(
new W(e).any("range")??{}),r=new t({from:n.integer("from"),to:n.integer("to"),since:n.integer("since"),until:n.integer("until")});return v(!r.#e,"encoding",r.#e),
r}get#e(){let{from:e,to:n,since:r,until:o}=this;return Math.max(r,o)>Jl?"a bound of the range is too large":e&&r||n&&o?"a range begins with either from or since\
, and ends with either to or until":n&&n<e||o&&o<=r?"the range ends before it begins":""}get none(){return!(this.from||this.to||this.since||this.until)}get range(){
let{from:e,to:n,since:r,until:o}=this;return{...e&&{from:e},...n&&{to:n},...r&&{since:new Date(r)},...o&&{until:new Date(o)}}}below({number:e,time:n}){return e<
this.from||Number(n)<this.since}beyond({number:e,time:n,change:r}){return this.until>0&&Number(n)>=this.until||this.to>0&&e+(r?1:0)>this.to}closedBy(e,n){return this.
beyond(e)||!n&&this.to>0&&e.number===this.to}needEnded({count:e,signed:n}){v(e>=this.to,"complete",`the range has not ended: the topic has only ${e} entries`),v(
!(Number(n?.time)<this.until),"complete","the range has not ended: the last block is older than until, so entries before that time may follow")}};function qa(t){let e=t.length<24?[128+t.length]:[152,t.length];return t.length===0?q():q(Uint8Array.of(2,...e),...t.flatMap(n=>[Uint8Array.of(88,32),n]))}function Ql(t,e){
let n=Bt(t),{proof:r,count:o,offset:s}=n,{head:i,nodes:a,hashes:c,before:f}=Se(ln,r,"encoding"),l=Math.max(s-1,0),u=[...s>0?[f]:[],...n.entries.map(b=>qr(n.topic,
b))],h=$r({count:o,root:Hr(i.root,Dr(n),a).root},l,u,c),d=Mr(0,o,l,s+e).map(([b,g])=>h(b,g)),p=r.length-(s>0?(f.length<256?3:4)+f.length:0),m=p-qa(c).length,w=r[0]-
Math.sign(c.length)+Math.sign(d.length);return Le(q(Uint8Array.of(w),r.subarray(1,m),qa(d),r.subarray(p)))}async function xs(t,e){let n=St.of(t),{from:r,since:o}=n.
range,s=[],i=0;for(let a of[!1,!0])for await(let{page:c,document:f}of e({changes:a,...r&&{from:r},...o&&{since:o}},i)){a||n.needEnded(c);let l={...f},u=c.entries.
findIndex(h=>n.closedBy(h,a))+1;if(delete l.range,s.push(l),i=c.height,u!==0){if([l.entries,l.proof]=[l.entries.slice(0,u),Ql(f,u)],n.beyond(c.entries[u-1])){let h=Object.
entries(l.entries[u-1]).filter(([d])=>!["header","value","signature"].includes(d));l.entries[u-1]={...Object.fromEntries(h),pruned:!0}}break}}return n.none||(s[0]=
{range:Object.fromEntries(Object.entries(n).filter(([,a])=>a>0)),...s[0]}),s}var jr=class{pages=[];items=[];before=null;constructor(e,n){this.checker=new vt(e,n)}get last(){return this.pages[this.pages.length-1]}add(e,n){let r=this.checker.
check(e);this.items.length===0&&r.offset>0&&(this.before=Se(ln,n,"encoding").before),this.pages.push(r),this.items.push(...r.entries)}spans(e){let n=this.items.
at(-1),r=n&&e.closedBy(n,!!this.checker.query.changes);return(!this.before||e.below(Pr(this.before)))&&(this.last.end||r)}};function Pa(t,e,n){let r=e.last;v(e.
spans(t),"complete","entries are left out at the beginning or the end"),t.needEnded(r),n&&(v(n.spans(t),"complete","changes of the policy are left out"),v(n.last.
height>=r.height&&(r.height===0||n.last.signed?.era===r.signed?.era),"complete","the changes of the policy are of an earlier block or another era than the entri\
es"))}function eu(t){let e=t[0]<<8|t[1];return new TextDecoder(e===65534?"utf-16le":e===65279?"utf-16be":"utf-8").decode(t)}function Ha(t){if(t instanceof ArrayBuffer||
t instanceof Uint8Array)return Ha(eu(new Uint8Array(t)));if(typeof t=="string")try{return t.trim().split(/(?<=\})[ \t\r]*\n\s*(?=\{)/).flatMap(e=>JSON.parse(e))}catch{
throw new ie("encoding","the text is neither lines of JSON nor a JSON array")}if(typeof t=="object"&&t!==null&&Symbol.iterator in t)return t;if(Object.prototype.
toString.call(t)==="[object Object]")return[t];throw new TypeError("the proof of a topic is an array of pages, one page, or the text or bytes of a file with the\
m")}function Es(t,e,n){ae(t);let r=St.of(n),o=r,s=r,i,a;for(let g of Ha(e)){let y=Bt(g),E=St.statedBy(g);i?!a&&y.changes&&(!s.none||i.last.end)&&(a=new jr(t,{topic:i.
last.topic,changes:!0,offset:s.none?0:y.offset})):([o,s]=[E,r.none?E:r],i=new jr(t,{topic:y.topic,offset:y.offset})),(a??i).add(g,y.proof)}v(i,"complete","it ha\
s no pages");let c=s.none&&!a&&i.pages.length===1&&i.items.length===1;v(c||a||o.none&&!r.none,"complete","it is not of a single entry, and lacks the changes of \
the policy"),o.none||Pa(o,i,a),c||Pa(s,i,a);let{cluster:f,topic:l,height:u,signed:h,count:d}=i.last,p=g=>!s.below(g)&&!s.beyond(g),m=i.items.filter(p),w=a?.items.
filter(g=>p(g)&&g.block<=u)??[],b=a?.items.findLast(g=>s.below(g))?.policy??(a?.before?Na(a.before):null);return{cluster:f,topic:l,height:u,era:h?.era??0,signed:h,
count:d,complete:s.none&&!c,range:s.none?null:s.range,entries:m,missing:m.filter(g=>g.pruned).length,changes:w,policy:w.at(-1)?.policy??b,initialPolicy:b}}function kt(t,e,n,r,o){return t=t+e+o|0,r=be(r^t,16),n=n+r|0,e=be(e^n,12),{a:t,b:e,c:n,d:r}}function At(t,e,n,r,o){return t=t+e+o|0,r=be(r^t,8),n=n+r|0,e=be(e^n,
7),{a:t,b:e,c:n,d:r}}function $a(t,e,n,r,o,s,i,a,c,f,l,u,h,d,p,m,w,b,g,y){let E=0;for(let k=0;k<r;k++)({a:o,b:c,c:h,d:w}=kt(o,c,h,w,n[e+t[E++]])),{a:o,b:c,c:h,d:w}=At(o,c,h,w,n[e+t[E++]]),
{a:s,b:f,c:d,d:b}=kt(s,f,d,b,n[e+t[E++]]),{a:s,b:f,c:d,d:b}=At(s,f,d,b,n[e+t[E++]]),{a:i,b:l,c:p,d:g}=kt(i,l,p,g,n[e+t[E++]]),{a:i,b:l,c:p,d:g}=At(i,l,p,g,n[e+t[E++]]),
{a,b:u,c:m,d:y}=kt(a,u,m,y,n[e+t[E++]]),{a,b:u,c:m,d:y}=At(a,u,m,y,n[e+t[E++]]),{a:o,b:f,c:p,d:y}=kt(o,f,p,y,n[e+t[E++]]),{a:o,b:f,c:p,d:y}=At(o,f,p,y,n[e+t[E++]]),
{a:s,b:l,c:m,d:w}=kt(s,l,m,w,n[e+t[E++]]),{a:s,b:l,c:m,d:w}=At(s,l,m,w,n[e+t[E++]]),{a:i,b:u,c:h,d:b}=kt(i,u,h,b,n[e+t[E++]]),{a:i,b:u,c:h,d:b}=At(i,u,h,b,n[e+t[E++]]),
{a,b:c,c:d,d:g}=kt(a,c,d,g,n[e+t[E++]]),{a,b:c,c:d,d:g}=At(a,c,d,g,n[e+t[E++]]);return{v0:o,v1:s,v2:i,v3:a,v4:c,v5:f,v6:l,v7:u,v8:h,v9:d,v10:p,v11:m,v12:w,v13:b,
v14:g,v15:y}}var Ka=1024,ja=64,Fr=32,Za=8,tu=1,nu=2,ru=4,ou=8,Ga=7,Vn=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
su=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],Zr=new Uint8Array(16*Ga);Zr.forEach((t,e)=>Zr[e]=e<16?e:Zr[(e&-16)-16+su[e&15]]);function Fa(t,e,n,r){let o=Vn.slice(),
s=new Uint32Array(16);for(let i=0;i<t.length;i+=ja){let a=Math.min(ja,t.length-i),c=(i===0?n:0)|(i+a===t.length?r:0);s.fill(0);for(let l=0;l<a;l++)s[l>>2]|=t[i+
l]<<8*(l&3);let f=$a(Zr,0,s,Ga,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],Vn[0],Vn[1],Vn[2],Vn[3],e,0,a,c);o.set([f.v0^f.v8,f.v1^f.v9,f.v2^f.v10,f.v3^f.v11,f.v4^f.
v12,f.v5^f.v13,f.v6^f.v14,f.v7^f.v15])}return new Uint8Array(Fr).map((i,a)=>o[a>>2]>>>8*(a&3))}var kn=t=>t.length<Za?0:Number(Ie(t).getBigUint64(0,!0));function Gr(t,e,n,r){
let o=new Uint8Array(r-n),s=Za;function i(a,c,f,l){if(c<=n||a>=r)return!0;let u=c-a<=Ka,h=t.subarray(s,s+=u?c-a:2*Fr);if(s>t.length)return!1;if(u)return o.set(h.
subarray(Math.max(n-a,0),r-a),Math.max(a-n,0)),F(Fa(h,a/Ka,tu,nu|l),f);let d=a+2**(31-Math.clz32(c-a-1));return F(Fa(h,0,ru,l),f)&&i(a,d,h.subarray(0,Fr),0)&&i(
d,c,h.subarray(Fr),0)}return i(0,kn(t),e,ou)&&s===t.length?o:null}var Tt=16,vs=16,Vr=4,Bs=4,Va=Tt+1+Vr,iu=8<<20;function Ss({digest:t,countSlice:e},n){let r=kn(e);v(r>=vs+Va+Bs&&r<=iu,n,"no batch has this size");let o=Gr(e,t,r-
Bs,r);v(o,n,"the count slice does not match the batch's digest");let s=Ie(o).getUint32(0);return v(vs+Va*s+Bs<=r,n,"the batch is too small for its count"),s}function za(t){
let{digest:e,record:n,endsSlice:r,recordSlice:o}=t,s=Ss(t,"record"),i=kn(t.countSlice);v(n<s,"record","the batch has no such record"),v(kn(r)===i&&kn(o)===i,"re\
cord","the slices name different sizes");let a=i-Vr*(s-n),c=Gr(r,e,a-(n===0?1:2)*Vr,a);v(c,"record","the ends slice does not match the batch's digest");let f=n===
0?vs:Ie(c).getUint32(0),l=Ie(c).getUint32(c.length-Vr);v(f===t.begin,"record","the record begins elsewhere"),v(f+Tt<l&&l<=i,"record","the record's bounds are im\
possible");let u=Gr(o,e,f,l);return v(u,"record","the record slice does not match the batch's digest"),u}var au=4096,ks=4,As=ze(Dt,au),Xa=Ne({headers:As,certificate:le,links:sn},{headers:[],links:[]});function Ya(t,e,n,{headers:r,certificate:o,links:s}){let i=n;for(let a of r)
v(F(a.previous,Z(i.encoded)),"headers","a header does not follow the one before it"),i=a;return{...Nr(t,s,{named:e,message:yr(i),certificate:o},"block"),signed:Number(
i.height)}}function Wa(t,e,n,r,o){try{return Ya(t,e,n,r)}catch(s){if(!o||!(s instanceof ie))throw s;try{return Ya(t,"",n,o)}catch(i){throw i instanceof ie?s:i}}}var cu=Ne({digest:ge,countSlice:le,skip:le},{skip:ee}),fu=Ne({batches:ze(cu,br),clock:Mt,horizon:Mt},{clock:0n,horizon:0n}),Ts=(t,e)=>((t[e>>>3]??0)>>(e&7)&1)===
1;function Qa(t,e){let n=0;for(let r=0;r<e;r++)Ts(t,r)&&n++;return n}function lu(t){let e=Ss(t,"index"),{skip:n}=t;v(n.length===0||n.length===Math.ceil(e/8),"in\
dex","a batch's skip has the wrong size");let r=e-Qa(n,8*n.length);return v(r>=0,"index","a batch skips more records than it has"),r}var Ja=t=>t.reduce((e,n)=>e+
n,0);function ec(t,e){let{batches:n,clock:r,horizon:o}=Se(fu,e,"index"),s=n.map(gr);r&&s.push(Z("clock",it(r))),o&&s.push(Z("horizon",it(o))),v(s.length===t.leaves&&
F(pr(s),t.header.root),"index","the batches are not those of the block");let i=n.map(lu),a=n[t.place];return v(BigInt(Ja(i))===t.header.values,"index","the batc\
hes do not add up to the block's values"),v(a&&F(a.digest,t.digest)&&F(a.skip,t.skip),"index","the value's batch is not at its place"),Ja(i.slice(0,t.place))+t.
record-Qa(t.skip,t.record)}function tc(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Array"}function uu(t){if(typeof t!="boolean")throw new Error(`b\
oolean expected, not ${t}`)}function xe(t,...e){if(!tc(t))throw new Error("Uint8Array expected");if(e.length>0&&!e.includes(t.length))throw new Error("Uint8Array expected of length "+e+", \
got length="+t.length)}function zn(t,e=!0){if(t.destroyed)throw new Error("Hash instance has been destroyed");if(e&&t.finished)throw new Error("Hash#digest() has already been called")}
function Os(t,e){xe(t);let n=e.outputLen;if(t.length<n)throw new Error("digestInto() expects output buffer of length at least "+n)}function nc(t){return new Uint8Array(
t.buffer,t.byteOffset,t.byteLength)}function Qe(t){return new Uint32Array(t.buffer,t.byteOffset,Math.floor(t.byteLength/4))}function et(...t){for(let e=0;e<t.length;e++)
t[e].fill(0)}function An(t){return new DataView(t.buffer,t.byteOffset,t.byteLength)}var hu=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function du(t){if(typeof t!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(t))}function Tn(t){if(typeof t=="string")t=du(t);else if(tc(t))t=un(t);else throw new Error("Uint8Array expected, got "+typeof t);return t}function rc(t,e){if(t.length!==e.length)return!1;let n=0;for(let r=0;r<t.length;r++)n|=t[r]^e[r];return n===0}var oc=(t,e)=>{function n(r,...o){if(xe(r),!hu)throw new Error("Non little-endian hardware is not yet supported");if(t.nonceLength!==void 0){let l=o[0];if(!l)throw new Error(
"nonce / iv required");t.varSizeNonce?xe(l):xe(l,t.nonceLength)}let s=t.tagLength;s&&o[1]!==void 0&&xe(o[1]);let i=e(r,...o),a=(l,u)=>{if(u!==void 0){if(l!==2)throw new Error(
"cipher output not supported");xe(u)}},c=!1;return{encrypt(l,u){if(c)throw new Error("cannot encrypt() twice with same key + nonce");return c=!0,xe(l),a(i.encrypt.
length,u),i.encrypt(l,u)},decrypt(l,u){if(xe(l),s&&l.length<s)throw new Error("invalid ciphertext length: smaller than tagLength="+s);return a(i.decrypt.length,
u),i.decrypt(l,u)}}}return Object.assign(n,t),n};function sc(t,e,n=!0){if(e===void 0)return new Uint8Array(t);if(e.length!==t)throw new Error("invalid output le\
ngth, expected "+t+", got: "+e.length);if(n&&!Yn(e))throw new Error("invalid output, must be aligned");return e}function zr(t,e,n,r){if(typeof t.setBigUint64=="\
function")return t.setBigUint64(e,n,r);let o=BigInt(32),s=BigInt(4294967295),i=Number(n>>o&s),a=Number(n&s),c=r?4:0,f=r?0:4;t.setUint32(e+c,i,r),t.setUint32(e+f,
a,r)}function ic(t,e,n){uu(n);let r=new Uint8Array(16),o=An(r);return zr(o,0,BigInt(e),n),zr(o,8,BigInt(t),n),r}function Yn(t){return t.byteOffset%4===0}function un(t){
return Uint8Array.from(t)}var Ot=16,Is=new Uint8Array(16),ft=Qe(Is),pu=225,mu=(t,e,n,r)=>{let o=r&1;return{s3:n<<31|r>>>1,s2:e<<31|n>>>1,s1:t<<31|e>>>1,s0:t>>>1^pu<<24&-(o&1)}},$e=t=>(t>>>
0&255)<<24|(t>>>8&255)<<16|(t>>>16&255)<<8|t>>>24&255|0;function bu(t){t.reverse();let e=t[15]&1,n=0;for(let r=0;r<t.length;r++){let o=t[r];t[r]=o>>>1|n,n=(o&1)<<
7}return t[0]^=-e&225,t}var yu=t=>t>64*1024?8:t>1024?4:2,Yr=class{constructor(e,n){this.blockLen=Ot,this.outputLen=Ot,this.s0=0,this.s1=0,this.s2=0,this.s3=0,this.
finished=!1,e=Tn(e),xe(e,16);let r=An(e),o=r.getUint32(0,!1),s=r.getUint32(4,!1),i=r.getUint32(8,!1),a=r.getUint32(12,!1),c=[];for(let p=0;p<128;p++)c.push({s0:$e(
o),s1:$e(s),s2:$e(i),s3:$e(a)}),{s0:o,s1:s,s2:i,s3:a}=mu(o,s,i,a);let f=yu(n||1024);if(![1,2,4,8].includes(f))throw new Error("ghash: invalid window size, expec\
ted 2, 4 or 8");this.W=f;let u=128/f,h=this.windowSize=2**f,d=[];for(let p=0;p<u;p++)for(let m=0;m<h;m++){let w=0,b=0,g=0,y=0;for(let E=0;E<f;E++){if(!(m>>>f-E-
1&1))continue;let{s0:A,s1:_,s2:U,s3:B}=c[f*p+E];w^=A,b^=_,g^=U,y^=B}d.push({s0:w,s1:b,s2:g,s3:y})}this.t=d}_updateBlock(e,n,r,o){e^=this.s0,n^=this.s1,r^=this.s2,
o^=this.s3;let{W:s,t:i,windowSize:a}=this,c=0,f=0,l=0,u=0,h=(1<<s)-1,d=0;for(let p of[e,n,r,o])for(let m=0;m<4;m++){let w=p>>>8*m&255;for(let b=8/s-1;b>=0;b--){
let g=w>>>s*b&h,{s0:y,s1:E,s2:k,s3:A}=i[d*a+g];c^=y,f^=E,l^=k,u^=A,d+=1}}this.s0=c,this.s1=f,this.s2=l,this.s3=u}update(e){zn(this),e=Tn(e),xe(e);let n=Qe(e),r=Math.
floor(e.length/Ot),o=e.length%Ot;for(let s=0;s<r;s++)this._updateBlock(n[s*4+0],n[s*4+1],n[s*4+2],n[s*4+3]);return o&&(Is.set(e.subarray(r*Ot)),this._updateBlock(
ft[0],ft[1],ft[2],ft[3]),et(ft)),this}destroy(){let{t:e}=this;for(let n of e)n.s0=0,n.s1=0,n.s2=0,n.s3=0}digestInto(e){zn(this),Os(e,this),this.finished=!0;let{
s0:n,s1:r,s2:o,s3:s}=this,i=Qe(e);return i[0]=n,i[1]=r,i[2]=o,i[3]=s,e}digest(){let e=new Uint8Array(Ot);return this.digestInto(e),this.destroy(),e}},_s=class extends Yr{constructor(e,n){
e=Tn(e),xe(e);let r=bu(un(e));super(r,n),et(r)}update(e){e=Tn(e),zn(this);let n=Qe(e),r=e.length%Ot,o=Math.floor(e.length/Ot);for(let s=0;s<o;s++)this._updateBlock(
$e(n[s*4+3]),$e(n[s*4+2]),$e(n[s*4+1]),$e(n[s*4+0]));return r&&(Is.set(e.subarray(o*Ot)),this._updateBlock($e(ft[3]),$e(ft[2]),$e(ft[1]),$e(ft[0])),et(ft)),this}digestInto(e){
zn(this),Os(e,this),this.finished=!0;let{s0:n,s1:r,s2:o,s3:s}=this,i=Qe(e);return i[0]=n,i[1]=r,i[2]=o,i[3]=s,e.reverse()}};function ac(t){let e=(r,o)=>t(o,r.length).
update(Tn(r)).digest(),n=t(new Uint8Array(16),0);return e.outputLen=n.outputLen,e.blockLen=n.blockLen,e.create=(r,o)=>t(r,o),e}var Ns=ac((t,e)=>new Yr(t,e)),gu=ac(
(t,e)=>new _s(t,e));var Rs=16,wu=4,Xr=new Uint8Array(Rs),xu=283;function Ls(t){return t<<1^xu&-(t>>7)}function cc(t,e){let n=0;for(;e>0;e>>=1)n^=t&-(e&1),t=Ls(t);return n}var Eu=(()=>{
let t=new Uint8Array(256);for(let n=0,r=1;n<256;n++,r^=Ls(r))t[n]=r;let e=new Uint8Array(256);e[0]=99;for(let n=0;n<255;n++){let r=t[255-n];r|=r<<8,e[t[n]]=(r^r>>
4^r>>5^r>>6^r>>7^99)&255}return et(t),e})();var Bu=t=>t<<24|t>>>8,Us=t=>t<<8|t>>>24;function vu(t,e){if(t.length!==256)throw new Error("Wrong sbox length");let n=new Uint32Array(256).map((f,l)=>e(t[l])),r=n.map(Us),o=r.map(Us),s=o.map(Us),i=new Uint32Array(
256*256),a=new Uint32Array(256*256),c=new Uint16Array(256*256);for(let f=0;f<256;f++)for(let l=0;l<256;l++){let u=f*256+l;i[u]=n[f]^r[l],a[u]=o[f]^s[l],c[u]=t[f]<<
8|t[l]}return{sbox:t,sbox2:c,T0:n,T1:r,T2:o,T3:s,T01:i,T23:a}}var lc=vu(Eu,t=>cc(t,3)<<24|t<<16|t<<8|cc(t,2));var Su=(()=>{let t=new Uint8Array(16);for(let e=0,n=1;e<16;e++,n=Ls(n))t[e]=n;return t})();function ku(t){xe(t);let e=t.length;if(![16,24,32].includes(e))throw new Error(
"aes: invalid key size, should be 16, 24 or 32, got "+e);let{sbox2:n}=lc,r=[];Yn(t)||r.push(t=un(t));let o=Qe(t),s=o.length,i=c=>Xn(n,c,c,c,c),a=new Uint32Array(
e+28);a.set(o);for(let c=s;c<a.length;c++){let f=a[c-1];c%s===0?f=i(Bu(f))^Su[c/s-1]:s>6&&c%s===4&&(f=i(f)),a[c]=a[c-s]^f}return et(...r),a}function Wr(t,e,n,r,o,s){return t[n<<8&65280|r>>>8&255]^e[o>>>8&65280|s>>>24&255]}function Xn(t,e,n,r,o){return t[e&255|n&65280]|t[r>>>16&255|o>>>16&65280]<<16}
function fc(t,e,n,r,o){let{sbox2:s,T01:i,T23:a}=lc,c=0;e^=t[c++],n^=t[c++],r^=t[c++],o^=t[c++];let f=t.length/4-2;for(let p=0;p<f;p++){let m=t[c++]^Wr(i,a,e,n,r,
o),w=t[c++]^Wr(i,a,n,r,o,e),b=t[c++]^Wr(i,a,r,o,e,n),g=t[c++]^Wr(i,a,o,e,n,r);e=m,n=w,r=b,o=g}let l=t[c++]^Xn(s,e,n,r,o),u=t[c++]^Xn(s,n,r,o,e),h=t[c++]^Xn(s,r,
o,e,n),d=t[c++]^Xn(s,o,e,n,r);return{s0:l,s1:u,s2:h,s3:d}}function Jr(t,e,n,r,o){xe(n,Rs),xe(r),o=sc(r.length,o);let s=n,i=Qe(s),a=An(s),c=Qe(r),f=Qe(o),l=e?0:12,u=r.length,h=a.getUint32(l,e),{s0:d,s1:p,s2:m,s3:w}=fc(t,
i[0],i[1],i[2],i[3]);for(let g=0;g+4<=c.length;g+=4)f[g+0]=c[g+0]^d,f[g+1]=c[g+1]^p,f[g+2]=c[g+2]^m,f[g+3]=c[g+3]^w,h=h+1>>>0,a.setUint32(l,h,e),{s0:d,s1:p,s2:m,
s3:w}=fc(t,i[0],i[1],i[2],i[3]);let b=Rs*Math.floor(c.length/wu);if(b<u){let g=new Uint32Array([d,p,m,w]),y=nc(g);for(let E=b,k=0;E<u;E++,k++)o[E]=r[E]^y[k];et(
g)}return o}function Au(t,e,n,r,o){let s=o?o.length:0,i=t.create(n,r.length+s);o&&i.update(o);let a=ic(8*r.length,8*s,e);i.update(r),i.update(a);let c=i.digest();return et(
a),c}var uc=oc({blockSize:16,nonceLength:12,tagLength:16,varSizeNonce:!0},function(e,n,r){if(n.length<8)throw new Error("aes/gcm: invalid nonce length");let o=16;
function s(a,c,f){let l=Au(Ns,!1,a,f,r);for(let u=0;u<c.length;u++)l[u]^=c[u];return l}function i(){let a=ku(e),c=Xr.slice(),f=Xr.slice();if(Jr(a,!1,f,f,c),n.length===
12)f.set(n);else{let u=Xr.slice(),h=An(u);zr(h,8,BigInt(n.length*8),!1);let d=Ns.create(c).update(n).update(u);d.digestInto(f),d.destroy()}let l=Jr(a,!1,f,Xr);return{
xk:a,authKey:c,counter:f,tagMask:l}}return{encrypt(a){let{xk:c,authKey:f,counter:l,tagMask:u}=i(),h=new Uint8Array(a.length+o),d=[c,f,l,u];Yn(a)||d.push(a=un(a)),
Jr(c,!1,l,a,h.subarray(0,a.length));let p=s(f,u,h.subarray(0,h.length-o));return d.push(p),h.set(p,a.length),et(...d),h},decrypt(a){let{xk:c,authKey:f,counter:l,
tagMask:u}=i(),h=[c,f,u,l];Yn(a)||h.push(a=un(a));let d=a.subarray(0,-o),p=a.subarray(-o),m=s(f,u,d);if(h.push(m),!rc(m,p))throw new Error("aes/gcm: invalid gha\
sh tag");let w=Jr(c,!1,l,d);return et(...h),w}}});var Qr="abad/sealed/v1",Cs="abad/envelope/v1",Ms=8,Tu=32,Ds=96,Ou=16,_u=64,hc=64,dc=128,Iu={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},Ke=class extends Error{name="Shut";constructor(e){super(Iu[e]),this.reason=e}},eo=t=>Z(t.bytes).subarray(
0,Ms),pc=t=>Math.max(hc,2**(32-Math.clz32(t))),mc=t=>q("abad/opened/v1",t),bc=(t,e,n,r)=>uc(Z("abad/kem/v1",t.subarray(-Ds),is(Xe.pairing(e,n))),new Uint8Array(
12),q(t,r));function yc(t,e,n,r,o){let s=_r(),i=q(o),a=new Uint8Array(pc(i.length));return a.set(i),a[i.length]=dc,t=q(t,as(Xe.G2.Point.BASE,s).toBytes(!0)),q(t,
bc(t,as(Or(n),s),e.point,r).encrypt(a))}function gc(t,e,n){let r=t.length-n-Ds-Ou;if(!F(t.subarray(0,e.length),q(e))||r<hc||r!==pc(r-1))throw new Ke("malformed")}
function wc(t,e,n,r){let o=q(t.subarray(0,e+Ds)),s=ss(o.subarray(e)),i=os(n);if(!s||!i)throw new Ke("garbled");let a;try{a=bc(o,i,s,r).decrypt(t.subarray(o.length))}catch{
throw new Ke("garbled")}let c=a.findLastIndex(f=>f!==0);if(a[c]!==dc)throw new Ke("garbled");return a.slice(0,c)}function Nu(t,e,n){let{Point:r}=ce,o=n.subarray(
0,32),s=r.Fn.create(ve(Qt(q(o,t,e))));try{return F(r.BASE.multiplyUnsafe(ve(n.subarray(32))).subtract(r.fromBytes(q(t),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function Wn(t){let e=Qr.length+Ms,n=e+Tt,r=n+Tu,o=t.subarray(0,-_u);gc(o,Qr,r);let s=o.subarray(n,r);if(!Nu(s,o,t.subarray(o.length)))throw new Ke("fo\
rged");return{keyID:o.subarray(Qr.length,e),id:o.subarray(e,n),message:mc(s),open:i=>wc(o,r,i,ee)}}function Uu(t,e,n){let r=ae(t),o=Ve(e);if(o?.length!==Tt)throw new TypeError(
"an id has 32 hexadecimal digits");let s=ce.utils.randomSecretKey(),i=ce.getPublicKey(s),a=yc(q(Qr,eo(r),o,i),r,mc(i),ee,n);return q(a,ce.sign(a,s))}var Ru=(t,e)=>Wn(
t).open(Ve(e)??ee);function Lu(t,e,n,r){let o=ae(t);return yc(q(Cs,eo(o)),o,Fn(e),n,r)}function Cu(t,e,n){let r=Cs.length+Ms;return gc(t,Cs,r),wc(t,r,Ve(e)??ee,
n)}var Mu=(t,e,n)=>ae(t).signed(Fn(e),Ve(n)??ee);function Du(t,e){let{bytes:n,point:r}=ae(t),o=Fn(e);return{key:n.slice(),message:o,pairing:Xe.pairing(Or(o),r)}}var Jn=dr(32),qu=Ne({header:Dt,certificate:le,digest:ge,place:Jn,leaves:Jn,path:ze(ge),record:Jn,begin:Jn,countSlice:le,endsSlice:le,recordSlice:le,skip:le,links:sn,
headers:As,format:Jn},{path:[],skip:ee,links:[],headers:[],format:0});function xc(t,e){let n=e.integer("block"),r=e.integer("index"),o=e.hex("id",Tt),s=e.base64(
"value"),i=e.string("key"),a=e.base64("index_proof"),c=Se(qu,e.base64("proof"),"encoding"),{header:f}=c;v(c.format===(c.headers.length>0?ks:0),"encoding",c.format>
ks?Mo:"the wrong format");let l=e.base64("endorsement"),u=l.length>0?Se(Xa,l,"encoding"):null;v(f.height===BigInt(n),"block","the proof is of another block"),v(
c.place<c.leaves&&c.leaves<=br,"batch","no block has such a place");let h=mr(gr(c),c.place,c.leaves,c.path);v(h&&F(h,f.root),"batch","the path does not lead to \
the block's root"),v(!Ts(c.skip,c.record),"taken","the block has skipped this record");let d=za(c);v(F(d.subarray(0,Tt),o)&&F(d.subarray(Tt),s),"value","the pro\
of is of another id or value");let p=a.length>0;v(r<f.values,"index","the block has fewer values"),v(!p||ec(c,a)===r,"index","the value has another index");let{
key:m,earlier:w,signed:b}=Wa(t,i,f,c,u);return{proved:{block:n,index:r,indexProved:p,id:$(o),value:s,time:new Date(Number(f.time)),hash:$(Z(f.encoded)),key:m.hex,
signed:b},keyOfEra:w.find(({era:y})=>y>=f.era)?.key??m}}var qs=(t,e)=>xc(ae(t),new W(e)).proved;function Pu(t,e){let n=ae(t),r=new W(e),o=r.hex("opening"),{proved:s,
keyOfEra:i}=xc(n,r);try{let a=Wn(s.value);return v($(a.id)===s.id,"opening","the value is sealed for another id"),F(a.keyID,eo(i))?(v(i.signed(a.message,o),"ope\
ning","the opening is not the cluster's signature for this value"),{...s,text:a.open(o)}):{...s,text:null}}catch(a){throw a instanceof Ke?new ie("opening","the \
value does not open: "+a.message):a}}function Hu(t,e){let n=t.slice(0,e).split(/\r?\n/);return[n.length,n.pop().length+1]}function $u(t,e,n){let r=t.split(/\r?\n/),o="",s=(Math.log10(e+1)|0)+1;for(let i=e-
1;i<=e+1;i++){let a=r[i-1];a&&(o+=i.toString().padEnd(s," "),o+=":  ",o+=a,o+=`
`,i===e&&(o+=" ".repeat(s+n+2),o+=`^
`))}return o}var P=class t extends Error{line;column;codeblock;constructor(e,n){let[r,o]=Hu(n.toml,n.ptr),s=$u(n.toml,r,o);super(`Invalid TOML document: ${e}

${s}`,n),this.line=r,this.column=o,this.codeblock=s}static x(e,n,r){throw new t(e,{toml:n.s,ptr:r??n.p})}};function to(t){let e=t.p,n=t.s.charCodeAt(t.p++),r=n,o=n===39,s=n===t.s.charCodeAt(t.p)&&n===t.s.charCodeAt(t.p+1);s&&((n=t.s.charCodeAt(t.p+=2))===10?t.p++:n===
13&&t.s.charCodeAt(t.p+1)===10&&(t.p+=2));let i="",a=t.p,c=0;for(;t.p<t.s.length;t.p++)if(n=t.s.charCodeAt(t.p),s&&(n===10||n===13&&t.s.charCodeAt(t.p+1)===10))
c=c&&3;else if(n<32&&n!==9||n===127)P.x("control characters are not allowed in strings",t);else if((!c||c===3)&&n===r&&(!s||t.s.charCodeAt(t.p+1)===r&&t.s.charCodeAt(
t.p+2)===r)){if(s&&(t.s.charCodeAt(t.p+3)===r&&t.p++,t.s.charCodeAt(t.p+3)===r&&t.p++),!c){let f=t.s.slice(a,t.p);i=i?i+f:f}return t.p+=s?3:1,i}else if(!c)!o&&n===
92&&(i+=t.s.slice(a,a=t.p),c=1);else if(c===1)if(n===120||n===117||n===85){let f=t.p++-1,l=0,u=n===120?2:n===117?4:8;for(let h=0;h<u;h++,t.p++){let d=t.s.charCodeAt(
t.p),p=d>=48&&d<=57?d-48:d>=65&&d<=70?d-65+10:d>=97&&d<=102?d-97+10:-1;p<0&&P.x("invalid non-hex character in unicode escape",t),l=l<<4|p}(l<0||l>1114111||l>=55296&&
l<=57343)&&P.x("invalid unicode escape",t,f),i+=String.fromCodePoint(l),a=t.p--,c=0}else s&&(n===32||n===9)?c=2:(n===98?i+="\b":n===116?i+="	":n===110?i+=`
`:n===102?i+="\f":n===114?i+="\r":n===101?i+="\x1B":n===34?i+='"':n===92?i+="\\":P.x("unrecognised escape sequence",t),a=t.p+1,c=0);else n!==32&&n!==9&&(c===2&&
P.x("invalid escape: only line-ending whitespace may be escaped",t,a),c=!o&&n===92?1:0,a=t.p);P.x("unfinished string",t,e)}var Ku=/^(\d{4}-\d{2}-\d{2})?[Tt ]?(?:(\d{2}):\d{2}(?::\d{2}(?:\.\d+)?)?)?(Z|z|[-+]\d{2}:\d{2})?$/i,Qn=class t extends Date{#e=!1;#t=!1;#n=null;constructor(e,n,r){
let o=!0,s=!0,i="Z",a;if(typeof e=="string")if(n)e:{if(n<3){if(+e.slice(11,13)>23){e="";break e}n===2?(i=null,e+="Z"):(a=e.charCodeAt(e.length-1))!==90&&a!==122&&
(i=e.slice(e.length-6)),r&&(e=e.slice(0,10)+"T"+e.slice(11))}else n===4&&(e=+e.slice(0,2)>23?"":`0000-01-01T${e}Z`);o=n!==4,s=n!==3}else{let c=e.match(Ku);c?(c[1]||
(o=!1,e=`0000-01-01T${e}`),s=!!c[2],s&&e[10]===" "&&(e=e.replace(" ","T")),c[2]&&+c[2]>23?e="":(i=c[3]||null,!i&&s&&(e+="Z"))):e=""}super(e),isNaN(this.getTime())||
(this.#e=o,this.#t=s,this.#n=i)}isDateTime(){return this.#e&&this.#t}isLocal(){return!this.#e||!this.#t||!this.#n}isDate(){return this.#e&&!this.#t}isTime(){return this.#t&&
!this.#e}isValid(){return this.#e||this.#t}toISOString(){let e=super.toISOString();if(this.isDate())return e.slice(0,10);if(this.isTime())return e.slice(11,23);
if(this.#n===null)return e.slice(0,-1);if(this.#n==="Z"||this.#n==="z")return e;let n=+this.#n.slice(1,3)*60+ +this.#n.slice(4,6);return n=this.#n[0]==="-"?n:-n,
new Date(this.getTime()-n*6e4).toISOString().slice(0,-1)+this.#n}static wrapAsOffsetDateTime(e,n="Z"){let r=new t(e);return r.#n=n,r}static wrapAsLocalDateTime(e){
let n=new t(e);return n.#n=null,n}static wrapAsLocalDate(e){let n=new t(e);return n.#t=!1,n.#n=null,n}static wrapAsLocalTime(e){let n=new t(e);return n.#e=!1,n.#n=
null,n}};function Ue(t,e=10){return e===16?t>47&&t<58||t>64&&t<71||t>96&&t<103:t>47&&t<48+e}function Hs(t,e){return t===32||t===9||t===10||t===13||e&&(t===e||t===44)||t===
35}function tr(t,e){let n=t.p,r=t.s.charCodeAt(t.p);if(r===91||r===123){t.d--||P.x("document contains excessively nested structures. aborting.",t);let o=r===91?
vc(t):Bc(t);return t.d++,o}return r===34||r===39?to(t):r===116?((t.s.charCodeAt(++t.p)!==114||t.s.charCodeAt(++t.p)!==117||t.s.charCodeAt(++t.p)!==101)&&P.x("in\
valid value",t,n),t.p++,!0):r===102?((t.s.charCodeAt(++t.p)!==97||t.s.charCodeAt(++t.p)!==108||t.s.charCodeAt(++t.p)!==115||t.s.charCodeAt(++t.p)!==101)&&P.x("i\
nvalid value",t,n),t.p++,!1):r===43||r===45?no(t,t.p,t.s.charCodeAt(++t.p),44-r,e):t.s.charCodeAt(t.p+4)===45&&t.s.charCodeAt(t.p+7)===45?ju(t,r,e):t.s.charCodeAt(
t.p+2)===58?Fu(t,r,e):no(t,t.p,r,0,e)}function no(t,e,n,r,o){let s=n,i=0,a=!1;if(s===105)return(t.s.charCodeAt(++t.p)!==110||t.s.charCodeAt(++t.p)!==102)&&P.x("\
invalid value",t,e),t.p++,(r||1)/0;if(s===110)return(t.s.charCodeAt(++t.p)!==97||t.s.charCodeAt(++t.p)!==110)&&P.x("invalid value",t,e),t.p++,NaN;if(s===48){if(++t.
p>=t.s.length||Hs(s=t.s.charCodeAt(t.p),o))return t.bi===!0?0n:0;if(!r){if(s===120)return Ps(t,e,16,o);if(s===98)return Ps(t,e,2,o);if(s===111)return Ps(t,e,8,o)}
s===46?i=2:s===101||s===69?i=4:P.x("illegal leading zero",t,e)}else Ue(s)||P.x("invalid value",t,e);for(;++t.p<t.s.length&&(s=t.s.charCodeAt(t.p),!Hs(s,o));)i||
(i=1),s===95?(i&1||P.x("illegal underscore",t),i+=11,a=!0):i===1&&s===46?i=2:(i===1||i===3)&&(s===101||s===69)?i=4:i===4&&(s===43||s===45)?i=6:Ue(s)?i>9?i-=11:i&
1||i++:P.x("illegal character in numeric literal",t);if(!i){let f=(n-48)*(r||1);return t.bi===!0?BigInt(f):f}i&1||P.x("unfinished numeric value",t,e);let c=t.s.
slice(e,t.p);return a&&(c=c.replaceAll("_","")),i>1?parseFloat(c):Ec(t,c,10,e)}function Ps(t,e,n,r){let o,s=1;for(;++t.p<t.s.length&&(o=t.s.charCodeAt(t.p),!Hs(
o,r));)o===95?(s&1&&P.x("illegal underscore",t),s=3):Ue(o,n)?s&1&&s--:P.x("illegal character in numeric literal",t);s&1&&P.x("unfinished numeric value",t);let i=t.
s.slice(e+2,t.p);return s&&(i=i.replaceAll("_","")),Ec(t,i,n,e)}function Ec(t,e,n,r){if(t.bi!==!0)e:{let o=parseInt(e,n);if(!Number.isSafeInteger(o)){if(t.bi)break e;
P.x("integer value cannot be represented losslessly",t,r)}return o}return BigInt(n===10?e:(n===2?"0b":n===8?"0o":"0x")+e)}function ju(t,e,n){let r=t.p++,o;if(!Ue(
e)||!Ue(t.s.charCodeAt(t.p++))||!Ue(t.s.charCodeAt(t.p++))||!Ue(t.s.charCodeAt(t.p++)))return no(t,t.p=r,e,0,n);if(t.p+=5,Ue(t.s.charCodeAt(t.p++))||P.x("invali\
d date-time: date part is malformed",t,r),t.p>=t.s.length||((e=t.s.charCodeAt(t.p))!==32||(o=!0,!Ue(t.s.charCodeAt(t.p+1))))&&e!==84&&e!==116){let i=t.s.slice(r,
t.p);return er(t,i,3,!1,r)}if(t.s.charCodeAt(t.p+=3)!==58&&P.x("invalid date-time: time part is malformed",t,r),t.s.charCodeAt(t.p+=3)===58&&(t.p+=3),t.s.charCodeAt(
t.p)===46)for(;Ue(t.s.charCodeAt(++t.p)););if(e=t.s.charCodeAt(t.p)){if(e===90||e===122){let i=t.s.slice(r,++t.p);return er(t,i,1,o,r,"[+00:00]")}if(e===43||e===
45){let i=t.s.slice(r,t.p+=6);return er(t,i,1,o,r,!t.ld&&"["+t.s.slice(t.p-6,t.p)+"]")}}let s=t.s.slice(r,t.p);return er(t,s,2,o,r)}function Fu(t,e,n){let r=t.p;
if(!Ue(e)||!Ue(t.s.charCodeAt(++t.p)))return no(t,--t.p,e,0,n);if(t.s.charCodeAt(t.p+=4)===58&&(t.p+=3),t.s.charCodeAt(t.p)===46)for(;Ue(t.s.charCodeAt(++t.p));)
;let o=t.s.slice(r,t.p);return er(t,o,4,!1,r)}function er(t,e,n,r,o,s){if(t.ld){let i=new Qn(e,n,r);return i.isValid()||P.x("invalid date",t,o),i}try{switch(s&&
(e+=s),n){case 1:return Temporal.ZonedDateTime.from(e);case 2:return Temporal.PlainDateTime.from(e);case 3:return Temporal.PlainDate.from(e);case 4:return Temporal.
PlainTime.from(e)}}catch(i){P.x(i instanceof Error?i.message:""+i,t,o)}}function Zu(t){for(;t.p<t.s.length;t.p++){let e=t.s.charCodeAt(t.p);if(e===10)break;if(e===13&&t.s.charCodeAt(t.p+1)===10){t.p++;break}(e<32&&e!==9||e===127)&&P.
x("control characters are not allowed in comments",t)}}function tt(t,e,n){let r;for(;t.p<t.s.length;){for(;t.p<t.s.length&&((r=t.s.charCodeAt(t.p))===32||r===9||
!e&&(r===10||r===13&&t.s.charCodeAt(t.p+1)===10));)t.p++;if(n||r!==35)break;Zu(t)}}function ro(t,e=61){let n,r=0,o=[],s,i=t.s.charCodeAt(n=t.p);do{if(i===e)return r||P.x("unexpected end of key",t),r===1&&o.push(t.s.slice(s,t.p)),t.p++,o;i===46?
(r||P.x("illegal empty bare key",t),r===1&&o.push(t.s.slice(s,t.p)),r=0):!r&&(i===34||i===39)?(i===t.s.charCodeAt(t.p+1)&&i===t.s.charCodeAt(t.p+2)&&P.x("illega\
l quoted key: multiline strings are not allowed",t),o.push(to(t)),r=2,t.p--):i===32||i===9?r===1&&(o.push(t.s.slice(s,t.p)),r=2):r===2||i<48&&i!==45||i>57&&i<65||
i>90&&i<97&&i!==95||i>122?P.x("illegal character in key",t):r||(r=1,s=t.p)}while(i=t.s.charCodeAt(++t.p));P.x("incomplete key-value: cannot find end of key",t,n)}
function Bc(t){let e=t.p++,n=Object.create(null),r=new Set,o;for(;t.p<t.s.length;){if(tt(t),(o=t.s.charCodeAt(t.p))===125)return t.p++,n;let s,i=n,a=!1,c=t.p,f=ro(
t);for(let u=0;u<f.length;u++){u&&(i=a?i[s]:i[s]=Object.create(null)),s=f[u],(a=Object.hasOwn(i,s))&&(typeof i[s]!="object"||r.has(i[s]))&&P.x("trying to redefi\
ne an already defined value",t,c);let h=s==="__proto__";if(t.uk&&(h||s==="constructor")){i=t.uk!==1&&P.x("document contains an unsafe property",t,c);break}!a&&h&&
Object.defineProperty(i,s,{enumerable:!0,configurable:!0,writable:!0})}a&&P.x("trying to redefine an already defined value",t,c),tt(t,!0,!0);let l=tr(t,125);if(i&&
typeof(i[s]=l)=="object"&&r.add(l),tt(t),(o=t.s.charCodeAt(t.p++))===125)return n;o!==44&&P.x("expected comma or end of structure",t,t.p-1)}P.x("unfinished tabl\
e",t,e)}function vc(t){let e=t.p++,n=[],r;for(;t.p<t.s.length;){if(tt(t),(r=t.s.charCodeAt(t.p))===93)return t.p++,n;if(n.push(tr(t,93)),tt(t),(r=t.s.charCodeAt(
t.p++))===93)return n;r!==44&&P.x("expected comma or end of structure",t,t.p-1)}P.x("unfinished array",t,e)}function Sc(t,e,n,r,o){let s=n,i=r,a,c=!1,f;for(let l=0;l<e.length;l++){if(l){if(s=c?s[a]:s[a]=Object.create(null),i=(f=i[a]).c,o===0&&(f.t===1||f.t===2))return null;
if(f.t===2){let u=s.length-1;s=s[u],i=i[u].c}}if(a=e[l],(c=Object.hasOwn(s,a))&&i[a]?.t===0&&i[a]?.d)return null;if(!c){let u=a==="__proto__";if(t.uk&&(u||a==="\
constructor"))return!1;u&&(Object.defineProperty(s,a,{enumerable:!0,configurable:!0,writable:!0}),Object.defineProperty(i,a,{enumerable:!0,configurable:!0,writable:!0})),
i[a]={t:l<e.length-1&&o===2?3:o,d:!1,i:0,c:Object.create(null)}}}if(f=i[a],f.t!==o&&!(o===1&&f.t===3)||(o===2&&(f.d||(f.d=!0,s[a]=[]),s[a].push(s=Object.create(
null)),f.c[f.i++]=f={t:1,d:!1,i:0,c:Object.create(null)}),f.d))return null;if(f.d=!0,o===1)s=c?s[a]:s[a]=Object.create(null);else if(o===0&&c)return null;return[
a,s,f.c]}function kc(t,e,n){(e===null||t.uk===2)&&P.x(e===null?"trying to redefine an already defined table or value":"document contains an unsafe property",t,n)}
function $s(t,e={}){let n={s:t,p:0,d:e.maxDepth??1e3,bi:e.integersAsBigInt??!1,ld:e.useLegacyDate??!0,uk:e.unsafeKeyBehaviour==="throw"?2:e.unsafeKeyBehaviour===
"drop"?1:0},r=Object.create(null),o=Object.create(null),s,i=!1,a=r,c=o;for(t.charCodeAt(0)===65279&&n.p++,tt(n);n.p<t.length;){if(t.charCodeAt(n.p)===91){let f=t.
charCodeAt(++n.p)===91;s=n.p+=+f,i=!1;let l=ro(n,93);f&&(t.charCodeAt(n.p)!==93&&P.x("expected end of table array declaration",n),n.p++);let u=Sc(n,l,r,o,f?2:1);
u?(c=u[2],a=u[1]):(kc(n,u,s),i=!0)}else{s=n.p;let f=ro(n),l=Sc(n,f,a,c,0);!l&&!i&&kc(n,l,s),tt(n,!0,!0);let u=tr(n,void 0);l&&!i&&(l[1][l[0]]=u)}tt(n,!0),n.p<t.
length&&(s=t.charCodeAt(n.p))!==10&&(s!==13||t.charCodeAt(n.p+1)!==10)&&P.x("each key-value declaration must be followed by an end-of-line",n),tt(n)}return r}var qm=!!"".isWellFormed;var Gu=/^[\w+/=-]{43,}$|^([a-z]+:\/\/)?[^/]*[\s,]/i,Ac=({hostname:t})=>/^(localhost|127(\.\d+){3}|\[::1\]|\[::ffff:7f..:\w+\])$/.test(t),Tc=t=>t.startsWith("htt\
p:")&&!Ac(new URL(t));function js(t){let e=typeof t=="string"||t instanceof URL?String(t).trim():"",n=!e.includes("://"),r;try{r=new URL(n?"https://"+e:e),n&&Ac(
r)&&(r=new URL("http://"+e))}catch{r=null}if(!r||Gu.test(e)||Pe(e)||!/^https?:$/.test(r.protocol)||r.username||r.password||r.search||r.hash)throw new TypeError(
"the address of a node is host:port, or an http or https URL without a user or a query");return r.origin+r.pathname.replace(/\/+$/,"")}function Ks(t,e,n){if(typeof t!=
"string"||t.length!==e||/[^0-9a-f]/i.test(t))throw new TypeError(`cluster.toml: ${n} does not have ${e} hexadecimal digits`);return t.toLowerCase()}function Fs(t){
let e=We(t,"cluster.toml"),n;try{n=$s(e)}catch(o){throw new TypeError(`cluster is not the text of a cluster.toml: ${o.message.split(`
`)[0]}`)}let r=Array.isArray(n.node)?n.node:[];return{id:Ks(n.cluster,64,"cluster"),key:Ks(n.group?.commitments?.[0],192,"the first of group.commitments"),size:r.
length,addresses:r.filter(o=>o.api).map(o=>({url:js(o.api),key:Ks(o.new_key||o.key,64,"a node's key")}))}}function Oc(t){let e=We(t,"key");return/^[ \t]*cluster[ \t]*=/m.
test(e)?Fs(e).key:e}function _c(t){let e=We(t,"the token").trim();if(Pe(e))throw new TypeError("the token is a private key");if(!/^[!-~]*$/.test(e))throw new TypeError(
"the token has spaces, or characters that are not printable ASCII");return e}var se=class extends Error{name="Refused";constructor(e,{status:n,code:r,first:o}){super(e),this.status=n,this.code=r,this.first=o}},lt=class extends Error{name="\
Unknown";ifVersion;constructor(e,n,{status:r=0,code:o=""}={}){super(`${e} may or may not be in the log: ${n}`),this.id=e,this.status=r,this.code=o}},_t=class extends Error{name="\
Unavailable"},Nc=[408,425,429,502,503,504,507],Ic={401:"it wants credentials of its own",403:"it forbids the request",407:"it wants credentials of its own",413:"\
the request is too large for it",429:"too many requests",502:"it has no answer from the node",503:"it is busy, or the node is down",504:"it has stopped waiting \
for the node"},K=class extends Error{constructor(e,{status:n=0,code:r="",first:o,retryAt:s=0,passing:i,unsent:a=!1}={}){super(e),this.status=n,this.code=r,this.
first=o,this.retryAt=s,this.passing=i??(n===0||Nc.includes(n)||r==="uncertified"),this.unsent=a}get refusal(){return this.status>=300&&this.status<500&&(!this.passing||
this.status===429)||this.status===501&&this.code!=="proxy"}},Ee=t=>new K(`its answer is not valid: ${t}`,{passing:!1});function Zs(t,e){let n=Nc.includes(t)||t>=
500&&t!==501&&t!==505,r=t<300?"a web page":`HTTP status ${t}${Ic[t]?` (${Ic[t]})`:""}`;return new K(`a proxy or another service answers in place of the node, wi\
th ${r}`,{status:t<300?0:t,code:"proxy",retryAt:e,passing:n})}var Gt=(t,e)=>t instanceof K&&t.status===e&&t.code!=="proxy",nr=t=>Gt(t,404)&&t.code==="not_found";var Vu=({ended:t},e)=>t.findLastIndex(n=>e>n)+2,On=t=>t.flatMap(({status:e})=>e?[e]:[]),oo=class{#e;#t={era:0,height:0};#n=0;#r=0;constructor(e){this.#e=e}saw({
era:e,height:n}){(e-this.#t.era||n-this.#t.height)>0&&(this.#t={era:e,height:n})}wrote(e){this.#n=Math.max(this.#n,e),this.#r++}dropped(e,{era:n,height:r}){return r>
0&&e.filter(o=>Vu(o,r)>n).length>=this.#e.needed}height(e){if(!this.#e.several)return 0;this.dropped(e,this.#t)&&(this.#t={era:0,height:0});let r=e.map(({era:o,
provable:s})=>({era:o,height:s})).filter(o=>!this.dropped(e,o)).map(({height:o})=>o).sort((o,s)=>s-o)[this.#e.needed-1]??0;return Math.max(r,this.#t.height)}async begin(e,n){
let r=this.#e,o=this.#n,s=this.#r;if(!r.several)return{least:0};let i=await r.survey(e,e.began);if(!n&&o<=this.height(On(i)))return{heard:i,least:o};let a;try{a=
await r.freshHeight(n?e:e.within(r.patience(e)))}catch(c){if(n||!(c instanceof _t||c instanceof se))throw c;return{heard:i,least:o}}return s===this.#r&&(this.#n=
Math.min(this.#n,a)),{heard:i,least:n?a:Math.min(o,a)}}checkEra(e,n){if(this.#e.several){if(this.dropped(e,n))throw new K("a forced restart has dropped the bloc\
k of its page");if(n.era<this.#t.era)throw new K("it is behind")}}};var so=new Set;function zu(t){return new Promise(e=>{let n=globalThis.navigator?.locks,r=()=>e(()=>{});if(!n)return r();n.request(t,{ifAvailable:!0},o=>o?new Promise(
s=>e(()=>s(null))):e(null)).catch(r)})}async function Uc(t){for(let e=0;e<4;e++){let n=`abad ${new URL(t).origin} ${e}`;if(so.has(n))continue;so.add(n);let r=await zu(
n);if(r)return()=>{r(),so.delete(n)};so.delete(n)}return null}var Yu=64,Xu=4,Wu=1<<18,Ju=65536,Qu=500,X=()=>performance.now(),Gs=({url:t})=>({hold:()=>Uc(t),async send(e,{headers:n,body:r,signal:o}){let i=await fetch(t+e,{
method:r?"POST":"GET",headers:n,body:r,signal:o,redirect:"error",cache:"no-store"}).catch(c=>{throw new Error(`${c.message} (a browser does not say why: the nod\
e is down or does not allow this origin, or a proxy refuses)`)}),a=i.body?.getReader();return{status:i.status,header:c=>i.headers.get(c)??"",read:async()=>(await a?.
read())?.value}}}),rr=class t{#e=new Set;#t=!1;constructor(e,n){this.began=X(),this.deadline=this.began+e,this.signal=n}get left(){return this.#t||this.signal?.
aborted?0:Math.max(0,this.deadline-X())}within(e){return new t(Math.min(e,this.left),this.signal)}stop=()=>{this.#t=!0;for(let e of this.#e)e()};wait(e,n){let r,
o;return new Promise((s,i)=>{this.#e.add(r=()=>s(void 0)),this.signal?.addEventListener("abort",this.stop),o=setTimeout(r,Math.max(0,Math.min(e,this.left,2**31-
1))),n?.then(a=>s({value:a}),i)}).finally(()=>{clearTimeout(o),this.#e.delete(r),this.#e.size===0&&this.signal?.removeEventListener("abort",this.stop)})}},_n=class{#e=new AbortController;#t;#n;#r=!1;#o="";#s;#i;constructor(e,n){
this.#t=e,this.#s=this.#i=n}renew(){this.#s=this.#i}async#f(e){let n=X(),r;try{r=await this.#t.wait(this.#s,e)}catch(o){let{message:s,unsent:i,lasting:a,untrusted:c}=o;
throw new K(this.#a(c?`its certificate is not trusted: ${s}`:s),{unsent:i,passing:!a&&!c})}if(!r)throw new K("it does not answer in time",{code:"silent"});return this.#s-=
X()-n,r.value}#a(e){return typeof e!="string"?"":(this.#o?e.replaceAll(this.#o,"[token]"):e).slice(0,Qu).replace(/[\p{Cc}\p{Cf}]/gu," ")}async open(e,n,r,o){this.#o=
r.headers.Authorization?.slice(7)??"",this.#s+=(r.body?.length??0)/Yu;let s=this.#n=await this.#f(e.send(n,{...r,signal:this.#e.signal}));if(s.status===200||s.status===
202){if(/^text\/html/i.test(s.header("content-type")))throw Zs(s.status);return s}let i=s.header("retry-after"),a=/^\d+$/.test(i)?1e3*Number(i):Date.parse(i)-Date.
now(),c=await this.json(Ju).catch(()=>null),f=X()+(a||0);throw th(c,o)?this.failure(s.status,c,f):Zs(s.status,f)}failure(e,n,r){let o=this.#a(n?.error),s=this.#a(
n?.hint),i=this.#a(n?.code)||(o&&e===404?"not_found":""),a=Number.isSafeInteger(n?.first)?n.first:void 0;return new K((o||`HTTP status ${e}`)+(s&&` (${s})`),{status:e,
code:i,first:a,retryAt:r})}async read(){let e=await this.#f(this.#n.read());return e?this.#s=Math.min(this.#i,this.#s+e.length/Xu):this.#r=!0,e}async json(e){let n=new TextDecoder,
r="",o=0;for(let s;s=await this.read();r+=n.decode(s,{stream:!0}))if((o+=s.length)>e)throw Ee(`it has more than ${e} bytes`);return Rc(r)}async*events(e){let n=new TextDecoder,
r="",o="",s="",i=0;for(let a;a=await this.read();)for(let[c,f]of n.decode(a,{stream:!0}).split(`
`).entries()){if(c>0&&(r.startsWith("event:")?o=r.slice(6).trim():r.startsWith("data:")?s+=r.slice(5):(r===""||r==="\r")&&((o==="value"||o==="gap")&&(yield{name:o,
data:Rc(s)}),[o,s,i]=["","",0]),r=""),(i+=f.length+1)>e)throw Ee(`an event has more than ${e} bytes`);r+=f}}close(){this.#r||this.#e.abort()}},eh=["error","hint",
"height","first","request_id"];function th(t,e){return typeof t?.error!="string"?!1:t.code!==void 0?typeof t.code=="string"&&/^[a-z][a-z0-9_]*$/.test(t.code):!e&&
Object.keys(t).every(n=>eh.includes(n))}function Rc(t){for(let e=0,n=/[,[{]/g;n.test(t);)if(++e>Wu)throw Ee("it has too many elements");try{return JSON.parse(t)}catch{
throw Ee("it is not JSON")}}function _e(t,e){try{return e(new W(t))}catch(n){throw n instanceof ie?Ee(n.reason):n}}function io(t){let e=typeof t=="string"?t:qe(
t);if(e===null)throw new TypeError("a value is a string, a Uint8Array or an ArrayBuffer");if(e.length===0)throw new TypeError("a value has at least one byte");return q(
e)}var je=5e3,Vs=1e3,nh=1e3,Ws=32,rh=1e3,Lc=1<<20,Cc=8<<20,zs=3,oh=50,sh=2e3;function ih(t){let e=new W(t.any("topics")??{});return t.any("node")!==-1&&t.flag("rea\
dy")&&!e.string("trouble")?t.integer("height"):e.integer("signed")}var ah=t=>({cluster:$(t.hex("cluster",32)),size:t.integer("nodes"),ready:t.flag("ready"),height:t.
integer("height"),behind:t.integer("behind"),rules:t.integer("rules"),idTime:t.integer("id_time"),maxValue:t.integer("max_value"),era:t.integer("era"),ended:t.array(
"ended").map(e=>typeof e=="string"?parseInt(e,10):NaN),provable:ih(t)}),ao=t=>Math.max(0,Math.floor((t-1)/3)),Mc=t=>Math.min(sh,oh*2**t)*(.5+Math.random()/2),Xs=t=>t!==
void 0&&!(t instanceof K&&t.passing),co=t=>Xs(t)?1/0:t instanceof K?t.retryAt:0;function Vt(t,e){let n=new Map;for(let r of t){let o=e(r);n.set(o,[...n.get(o)??
[],r])}return[...n.values()].sort((r,o)=>o.length-r.length)}var or=t=>Vt([...t],([,{message:e}])=>e).map(e=>`${e.map(([{url:n}])=>n).join(", ")}: ${e[0][1].message}`).
join("; ")||"no node was asked in time",Ys=t=>Vt([...t].filter(e=>e instanceof K).filter(e=>e.refusal),e=>e.status)[0]??[],Dc=()=>new K("it belongs to another c\
luster",{status:412,code:"other_cluster",unsent:!0}),fo=class{all;#e=0;#t;#n;#r;#o=!1;constructor(e,n,{id:r,key:o,size:s=0,token:i,timeout:a}){this.all=Vt(e,({url:c})=>c).
map(([c])=>({url:c.url,link:n(c),came:-1/0})),this.#t=i?{Authorization:"Bearer "+i}:{},this.#n=s,this.id=r,this.key=o,this.timeout=a,this.several=this.all.length>
1,this.liars=Math.min(this.all.length-1,Math.max(1,ao(this.all.length))),this.most=Math.max(this.all.length-this.liars,this.liars+1)}get needed(){let e=this.all.
map(n=>n.status?.size??0).sort((n,r)=>r-n);return this.several?1+Math.max(this.liars,ao(this.#n),ao(e[ao(e.length)])):1}call({signal:e,follow:n}){return new rr(
n?1/0:this.timeout,e)}patience(e){return Math.ceil(this.several?Math.min(je,Math.max(e.left/4,400)):Math.min(2*je,e.left))}open(e,n,r,{body:o,headers:s}={}){return s=
{...this.#t,...this.id&&{"Abad-Cluster":this.id},...s},n.open(e.link,r,{body:o,headers:s},(e.status?.rules??0)>=zs)}async hold({link:e}){return e.hold?e.hold():
()=>{}}async request(e,n,r,o,{body:s,headers:i,wait:a=0}={}){let c=new _n(n,a+this.patience(n)+(r.includes("fresh=true")?nh:0));try{let{status:f}=await this.open(
e,c,r,{body:s,headers:i}),l=await c.json(o);if(f===202)throw new K("it is not in a block yet");return l}finally{c.close()}}status=async(e,n,r)=>{let o=await this.
request(e,n,"/v1/status"+(r?"?fresh=true":""),Lc),s=_e(o,ah);if(s.size===0)throw new K("it is not a node of abad",{passing:!1});if(this.#s(s))throw Dc();return{
document:o,status:s}};#s(e){return this.id!==void 0&&e!==void 0&&e.cluster!==this.id}async#i(e){try{let{document:n,status:r}=await this.status(e,new rr(4*je));[
e.status,e.follower,e.failure]=[r,n.node===-1,void 0]}catch(n){e.failure=n,e.link.leave?.()}e.status?.ready===!1&&e.link.leave?.(),[e.came,e.asking]=[X(),void 0]}async survey(e,n=-1/0){
let r=X(),o=r+this.patience(e),s=i=>i.came>r-Vs&&i.came>=n;for(let i of this.all.filter(a=>a.came<Math.max(n,r-Vs/2)))i.asking??=s(i)?new Promise(a=>setTimeout(
a)).then(()=>this.#i(i)):this.#i(i);for(;;){let i=this.all.filter(u=>s(u)&&!u.failure),a=Vt(i,u=>u.status?.cluster),c=this.all.filter(u=>u.asking&&!s(u)&&(i.length===
0||u.failure?.code!=="silent")),l=(i.length>=this.most&&(this.id||a.length===1)?c.some(u=>u.came<0)?Math.min(o,r+Vs):0:o)-X();if(c.length===0||l<=0||e.left===0)
return this.id||await this.#f(a,e),i.filter(u=>!this.#s(u.status));await e.wait(l,Promise.race(c.map(u=>u.asking)))}}async#f(e,n){let{key:r}=this,o=e.flat();if(r&&
e.length>1){let i=await Promise.all(o.map(a=>this.request(a,n,"/v1/eras",Cc).then(c=>cs(r,c)).catch(()=>null)));e=Vt(o.filter((a,c)=>i[c]),a=>a.status?.cluster)}
let s=e[0]?.length>(e[1]?.length??0)?e[0]:[];for(let i of o)s.includes(i)||(i.failure=new K("the addresses belong to different clusters",{status:412,code:"other\
_cluster"}));s.length>=this.needed&&(this.id??=s[0].status?.cluster)}async#a(e,n,r,o){try{if(e.failure||!e.status)throw new K(e.failure?.message??"it does not a\
nswer in time",{...e.failure,unsent:!0});if(this.#s(e.status))throw Dc();let s=await r(e);return n.delete(e),{value:s}}catch(s){if(!(s instanceof K||s instanceof
ie))throw s;return(o.left>0||!n.has(e))&&n.set(e,s),o.left>0&&s instanceof K&&!s.unsent&&(s.status===0||s.status>=500)&&e.link.leave?.(),null}}leave(e){this.all[this.#e]===
e&&(this.#e=(this.#e+1)%this.all.length)}#u(e){let n=e.map(o=>o.status?.height??0).sort((o,s)=>s-o)[this.liars]??0,r=({status:o})=>+(!o?.ready||o.height+Ws<n);return[
...this.all.slice(this.#e),...this.all.slice(0,this.#e)].sort((o,s)=>r(o)-r(s))}get#c(){let[{link:e,status:n,failure:r}]=this.all;return!this.several&&!e.hasChoice?.()&&
!r&&n!==void 0&&n.cluster===this.id}async tour(e,n,{verdict:r=a=>this.#l(e,a),surveyed:o=!1,heard:s,fallback:i}={}){let a=new Map;for(let c=0,f=-1/0;e.left>0;c++,
s=void 0){let l=s??(o||c>0||!this.#c?await this.survey(e,f):this.all),u=X();for(let m of this.#u(l)){if(co(a.get(m))>X()||e.left===0&&!m.failure)continue;let w=await this.#a(
m,a,()=>n(m,l),e);if(w)return this.#e=this.all.indexOf(m),w.value;this.leave(m)}let h=e.signal?.aborted?void 0:i?.();if(h!==void 0)return h;([...a.values()].some(
m=>m instanceof K&&m.status===0&&!m.unsent)||l.length===0)&&(f=X());let p=Math.min(...this.all.map(m=>co(a.get(m))));if(p>=e.deadline||[...a.values()].filter(Xs).
length>=this.most)break;await e.wait(Math.max(p,u+Mc(c))-X())}throw r(a)}#l(e,n,r=""){if(e.signal?.aborted)return e.signal.reason;let o=Ys(n.values());return o.
length>=Math.min(this.needed,this.all.length)?new se(or(n),o[0]):[...n.values()].find(s=>s instanceof ie)??new _t(n.size>0||!r?(r&&r+": ")+or(n):r)}async#h(e,n,{
size:r,entry:o}){let{rules:s=0,maxValue:i=0}=e.status??{};if(e.follower)throw new K("it is a read-only follower",{status:403,code:"read_only"});if(o&&s<zs)throw new K(
`this cluster has no topics, which need protocol version ${zs}`,{status:501,code:"no_topics"});if(i>0&&r>i)throw new K(`the write is too large: ${r} bytes, and \
the limit is ${i}`,{status:413,code:"too_large"});!this.#t.Authorization||this.#o||await this.request(e,n,"/v1/values",Lc,{body:new Uint8Array,headers:{"Content\
-Type":"application/octet-stream"}}).catch(a=>{if(!a.status||a.status===407||a.status===401||a.status===403)throw a;this.#o||=a.status===422})}write(e,n,r,o){let s=!1,
i=!1;return this.tour(e,async(a,c)=>(this.several&&await this.#h(a,e,r),o(a,c).catch(f=>{throw f.unsent||([s,i]=[!0,i||!f.refusal]),f.status===403&&(this.#o=!1),
f})),{surveyed:!0,verdict:a=>{let c=[...a.values()].filter(d=>d instanceof K).filter(d=>d.status>0),f=c.filter(d=>!["read_only","other_cluster"].includes(d.code)),
l=Ys(f)[0]??Ys(c)[0];if(!s)return e.signal?.aborted?e.signal.reason:new se(or(a),l??{status:0,code:"unreachable"});let u=r.entry&&c.filter(d=>d.code==="bad_entr\
y").length>=this.needed;return l&&(this.several?u:!i&&l.status!==410)?new se(or(a),l):new lt(n(),or(a),l??c[0])}})}async canvass(e,n,r){this.#c||await this.survey(
e);let o=new Map,s=new Map,i=e.within(1/0),a=()=>this.all.filter(l=>s.has(l)||!Xs(o.get(l))).length>=this.needed,c;if(await Promise.all(this.all.map(async l=>{for(let u=0;i.
left>0&&a()&&co(o.get(l))<i.deadline;u++){if(u>0&&await i.wait(Math.max(co(o.get(l))-X(),Mc(u))),u>0&&await this.survey(i,this.all.every(m=>m.failure)?X():void 0),
i.left===0||s.has(l)&&s.size<this.needed)continue;let h=e.within(1/0),d=this.#a(l,o,()=>n(l,h),h);if(!await i.wait(1/0,d)&&c!==void 0&&!l.straggling)return this.#d(
l,h,d);h.stop();let p=await d;p&&s.set(l,p.value),p&&s.size>=this.needed&&(c??=r([...s.values()],this.needed)),(c!==void 0||!a())&&i.stop()}})).finally(i.stop),
c!==void 0)return c;let f=this.needed>this.all.length?`the client knows only ${this.all.length}`:`${s.size} have answered`;throw this.#l(e,o,`${this.needed} nod\
es must agree, and ${f}`)}#d(e,n,r){e.straggling=!0,n.wait(rh,r).catch(()=>{}).then(()=>{n.stop(),e.straggling=!1})}confirm(e,n,r=JSON.stringify){return this.canvass(
e,n,(o,s)=>Vt(o,r).find(i=>i.length>=s)).then(o=>o[0])}freshHeight(e){let n=new Map;return this.canvass(e,async(r,o)=>{let{height:s}=(await this.status(r,o,!0)).
status;return n.has(r)||n.set(r,s),s},(r,o)=>{let s=[...n.values()].sort((i,a)=>i-a)[o-1];return r.filter(i=>i>=s).length>=o?s:void 0})}async confirmedID(e){return await this.
survey(e),this.id??=await this.confirm(e,async(n,r)=>(await this.status(n,r)).status.cluster)}async confirmedKey(e){let n=this.#r;if(this.key||n&&X()-n.came<2*je)
return this.key??n?.key;let r=async(s,i)=>_e(await this.request(s,i,"/v1/eras",Cc),a=>$(a.hex("key",96))),o=await(n?this.confirm(e.within(this.patience(e)),r).catch(
()=>n.key):this.confirm(e,r));return this.#r={key:o,came:X()},o}};var qc=0xfff000000000,ch=2**36-1,hn=t=>crypto.getRandomValues(new Uint8Array(t));function Pc(t,e){return t[6]=e<<4|t[6]&15,t[8]=128|t[8]&63,$(t.subarray(0,16))}
function Js(t){let e=typeof t=="string"?t.replace(/^"(.*)"$/,"$1"):"";if(!/^[ -~]{1,128}$/.test(e))throw new TypeError("an id has 1 to 128 printable ASCII chara\
cters");if(Pe(e))throw new TypeError("the id is a private key");return/^([0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$/i.test(e)?e.replaceAll("-","").
toLowerCase():Pc(Z("abad/key/v1",e),8)}function Qs(t,e){let n=f=>f.sort((l,u)=>u-l),r=t.length>2*e,o=n(t.flatMap(({status:f})=>f&&f.rules>=2&&!f.idTime?[f.height+
f.behind]:[])),s=n(t.map(({status:f,came:l})=>f?.idTime?f.idTime+X()-l:Date.now())),a=o.length>e&&(r||o[0]<=o[e]+Ws)?qc+Math.min(o[e],ch):Math.min(r?s[s.length>>
1]:Date.now(),qc-1),c=hn(16);return c.set(it(Math.floor(a)).subarray(2)),Pc(c,7)}var ti=16<<20,fh=12<<20,lh=45e3,uh=16384,Re=({block:t,index:e})=>`${t}.${e}`;function sr(t){let e=Object(t),n=typeof t!="object"?t:e.block===void 0?e.position:Re(
e),r=typeof n=="string"||typeof n=="bigint"||Number.isInteger(n),[,o,s=0]=r&&/^(\d{1,15})(?:\.(\d{1,15}))?$/.exec(String(n).trim())||[];if(!o)throw new TypeError(
'a position is like "12.3", 12, {block: 12, index: 3} or {position: "12.3"}');if(["fresh","follow","signal"].some(i=>i in e))throw new TypeError("a position has\
 no options: pass them beside it");return{block:Number(o),index:Number(s)}}var lo=(t,e)=>t.block-e.block||t.index-e.index,Hc=({block:t,index:e})=>({block:t,index:e+
1}),uo=t=>({block:t.integer("block"),index:t.integer("index"),id:$(t.hex("id",16)),value:t.base64("value"),type:t.string("type"),sealed:t.string("sealed"),text:t.
any("text")===null?ee:t.base64("text")});function $c(t,e){if(lo(e,t)!==0&&(e.block<=t.block||e.index!==0))throw Ee(`it has ${Re(e)} in place of ${Re(t)}`);return Hc(
e)}async function ni(t,e,n,r,o){return _e(await t.request(e,n,`/v1/log?from=${Re(r)}&records=true${o?"&fresh=true":""}`,ti),s=>{if(!/^\d{1,15}\.\d{1,15}$/.test(
s.string("next")))throw Ee("next is no position");let i=s.array("values").map(f=>uo(new W(f))),a=sr(s.string("next")),c=a.block>s.integer("height");if(lo(a,i.reduce(
$c,r))<0||lo(a,r)===0&&!c)throw Ee(`the page continues at ${Re(a)}`);return{entries:i,next:a,end:c}})}function hh(t,e,n,r){let o=n.block>r?n:{block:r+1,index:0};
return t.canvass(e,async(s,i)=>{let a=await ni(t,s,i,n,!0),c=a.entries.filter(u=>u.block<=r),f=a.next.block>r?o:a.next,l=c.map(u=>JSON.stringify([u.block,u.index,
u.id,u.type,u.sealed,$(Z(u.value)),u.text.length>0&&$(Z(u.text))]));return{entries:c,next:f,names:[...l,Re(f)]}},(s,i)=>{for(let a=0,c=s;;a++){let f=Vt(c,h=>h.names[a])[0],
{entries:l,next:u}=f[0];if(f.length<i)return a===0?void 0:{entries:l.slice(0,a),next:Hc(l[a-1]),end:!1};if(a===l.length)return{entries:l,next:u,end:u.block>r};c=
f}})}async function*Kc(t,{from:e=1,follow:n=!1,fresh:r=!1,signal:o}){let s=sr(e),i;s.block===0&&(s={block:1,index:0});let a=r&&t.several?await t.freshHeight(t.call(
{signal:o})):null;for(let c=n&&!r;!c;){let f=t.call({signal:o}),l=await(a===null?t.tour(f,u=>ni(t,u,f,s,r)):hh(t,f,s,a));yield*l.entries.filter(u=>!u.type),[s,c,
i]=[l.next,l.end,l.entries.at(-1)??i]}n&&(yield*mh(t,t.call({signal:o,follow:n}),s,i))}async function*dh(t,e,n,r,o){let s=new _n(n,o);try{await t.open(e,s,`/v1/\
log/stream?from=${Re(r)}&records=true`);for await(let{name:i,data:a}of s.events(fh)){if(i==="gap")throw s.failure(410,a);let c=_e(a,uo);s.renew(),yield c}}finally{
s.close()}}async function*ph(t,e,n,r,o){for(let s=X()+o;X()<s&&n.left>0;){let{entries:i,next:a,end:c}=await ni(t,e,n,r,!1);yield*i,i.length>0&&(s=X()+o),r=a,c&&
await n.wait(500)}throw new K("it has nothing new",{code:"silent"})}async function*mh(t,e,n,r){let o=t.several?je:lh,s=!1;async function*i(a,c){let f=await t.hold(
a);try{for await(let l of(f?dh:ph)(t,a,e,c??n,o)){if(c){if(lo(l,c)!==0||l.id!==c.id)throw new K(`its log is not the one that was read up to ${Re(c)}`,{status:412,
code:"other_log"});c=void 0;continue}[n,r]=[$c(n,l),{...l}],yield l}throw new K("the stream has ended")}catch(l){if(s=!c&&l instanceof K&&l.code==="silent",!c||
!Gt(l,410))throw nr(l)&&r?new K("it is behind"):l}finally{f?.()}return yield*i(a)}for(;;){let{node:a,entries:c,first:f}=await t.tour(e,async l=>{let u=i(l,s&&r&&
r.value.length>uh?void 0:r);return{node:l,entries:u,first:(await u.next()).value}});try{for(let l=f;;l=(await c.next()).value)l.type||(yield l)}catch(l){if(!(l instanceof
K))throw l;t.leave(a)}finally{await c.return(void 0)}}}var ho=24<<20,bh=50,ri=t=>new URLSearchParams(Object.entries(t).filter(([,e])=>e).map(([e,n])=>[e,String(n)])),po=class{#e;#t;#n;#r;#o=null;#s;#i={era:0,height:0};#f=0;#a=!0;#u=0;#c;constructor(e,n,r,o){
this.#e=e,this.#t=n,this.#n=r,this.#r=o,this.#s=new vt(null,r)}async*read(e){let n=this.#e,{follow:r,fresh:o,key:s,least:i=0}=this.#r,{signal:a}=e;this.#o=s??(n.
key||n.several?await n.confirmedKey(e):null),this.#s=new vt(this.#o,this.#n);let c=await this.#t.begin(e,o);this.#u=Math.max(i,c.least),this.#c=c.heard&&{nodes:c.
heard,came:X()};for(let f=!1;r||!f;){(r||!this.#a)&&(e=n.call({signal:a,follow:r}));let l=await this.#d(e,f).catch(u=>this.#h(u,a));this.#u=r?0:n.several?i:o?l.
page.height:i,this.#a=!1,yield l,f&&l.page.entries.length===0&&(n.leave(l.node),await e.wait(bh)),f=l.page.end}}#l(e){if(!this.#t.dropped(e,this.#i))return;let n=`\
a forced restart has dropped entries of the topic "${this.#n.topic}" that may have been read: their numbers are given out again`;throw new se(n,{status:412,code:"\
other_log"})}async#h(e,n){let r=this.#e;throw this.#i.height>0&&!n?.aborted&&this.#l(On(await r.survey(r.call({signal:n}),X()))),e}#d(e,n){let r=this.#e,o=this.#t,
s=this.#c&&X()-this.#c.came<je?this.#c.nodes:void 0,i;return r.tour(e,async(a,c)=>{r.several&&c!==this.#c?.nodes&&(this.#c={nodes:c,came:X()});let f=On(c);this.#l(
f);let l=Math.max(this.#u,o.height(f)),u=await this.#b(a,e,l,n&&!i),h=Bt(u);if(v(!r.id||h.cluster===r.id,"block","the page is of another cluster"),h.height<l||h.
count<this.#s.count)throw new K("it is behind");let d=await this.#g(a,e,u,h);o.checkEra(f,{era:d,height:h.height});let p=h.entries.findIndex(m=>m.pruned);if(p<0||
!r.several||h.changes)return this.#m({node:a,document:u,era:d});throw new vt(this.#o,this.#s.query).check(u),o.saw({era:d,height:h.height}),p>=(i?.values??0)&&(i=
{node:a,document:u,era:d,values:p}),new K("it has pruned the values of some entries")},{heard:s,fallback:()=>i&&this.#m(i)})}async#b(e,n,r,o){let s=this.#e,i=o?
await s.hold(e):null,a=i?je:0;try{o&&!i&&(r=Math.max(r,await this.#y(e,n)));let c=this.#a&&this.#r.fresh&&!s.several;return await s.request(e,n,this.#p({proof:!!this.#o,
height:r,fresh:c,wait:a&&a+"ms"}),ho,{wait:a})}finally{i?.()}}async#y(e,n){for(let r=X()+je;X()<r&&n.left>0;){await n.wait(500);let{count:o,height:s}=Bt(await this.#e.
request(e,n,this.#p({limit:1}),ho));if(o!==this.#f)return s}return 0}#p(e){let{topic:n,writer:r,changes:o,from:s,since:i,last:a,offset:c}=this.#s.query,{to:f}=this.#r,
l=f&&!r&&!o&&!i&&Math.min(Math.max(f-(c??(s||1)-1),1),1e3);return`/v1/topics/${n}?${ri({writer:r,changes:o,from:s,since:i&&new Date(i).toISOString(),last:a,offset:c,
limit:l,...e})}`}async#g(e,n,r,{proof:o,offset:s,entries:i,count:a}){if(this.#o)return Number(Se(ln,o,"encoding").head.header.era);let c=new W(r).integer("era"),
f=!this.#r.follow&&s+i.length>=a;if(this.#a?c>0||f:c>0&&c===this.#i.era)return c;let{status:l}=await this.#e.status(e,n);return this.#l([l]),c||l.era}#m({node:e,
document:n,era:r}){let o=this.#s.check(n),s=o.entries.at(-1);o.signed&&this.#t.saw({era:r,height:o.height});let{height:i}=o;return s&&o.end?i=s.block:!s&&o.count===
this.#f&&(i=this.#i.height),this.#i={era:r,height:i},this.#f=o.count,{node:e,document:n,page:o}}};var yh=t=>({name:t.string("name"),count:t.integer("count"),version:t.integer("version"),policy:ws(t.object("policy"))}),gh=t=>({topics:t.array("topics").map(e=>yh(
new W(e))),more:t.flag("more"),height:t.integer("height")});async function*jc(t,e,n,{fresh:r,signal:o}){let s=t.call({signal:o}),{heard:i,least:a}=await e.begin(
s,r);for(let c="",f=!0;f;s=t.call({signal:o})){let l=await t.tour(s,async(u,h)=>{let d=Math.max(a,e.height(On(h))),p=_e(await t.request(u,s,`/v1/topics?${ri({prefix:n,
after:c,fresh:r&&!t.several})}`,ho),gh);if(p.height<d)throw new K("it is behind");if(!p.topics.every(({name:w},b)=>Et(w)&&w.startsWith(n)&&w>(p.topics[b-1]?.name??
c))||p.more&&p.topics.length===0)throw Ee("the names are not those that come next");return p},{heard:i});[c,f,i]=[l.topics.at(-1)?.name??c,l.more,void 0],yield*l.
topics}}var In=32,mo="ssh-ed25519",oi="openssh-key-v1\0",ii="writers have Ed25519 keys that are not on a security token",ir=q(oi,He("none","none",ee)),si=Uint8Array.of(
0,0,0,1);function wh(t){if(!F(t.subarray(0,oi.length),q(oi)))throw new TypeError("this OpenSSH private key is damaged");if(!F(t.subarray(0,ir.length),ir))throw new TypeError(
"this key has a passphrase: ssh-keygen -p removes it from a copy");let e=ir.length+si.length;if(!F(t.subarray(ir.length,e),si))throw new TypeError("this file ha\
s several private keys, or is damaged");let n=()=>{let c=e+4<=t.length?Ie(t).getUint32(e):0;return t.subarray(e+=4,e+=c)},r=n();e+=12;let[o,,s]=[n(),n(),n()],i=s.
subarray(0,In),a=/^(sk-)?(ssh-(ed25519|rsa|dss)|ecdsa)/.exec(new TextDecoder().decode(o))?.[0]??mo;if(a!==mo)throw new TypeError(`this key has the type ${a}: ${ii}`);
if(s.length!==2*In||!F(r,He(o,ce.getPublicKey(i))))throw new TypeError("this OpenSSH private key is damaged");return i}var xh=/^30(?:81)?..02010[01]300506032b657004220420(.{64})/;
function Fc(t){let[e]=xh.exec($(t.subarray(0,64)))??[];if(!e)throw new TypeError(`this key of PKCS #8 is damaged, or has another type: ${ii}`);let n=t[1]===129?
2:1;if(t.length!==n+1+t[n])throw new TypeError("this file has several private keys, or is damaged");return t.subarray(e.length/2-In,e.length/2)}function Eh(t){return t.
includes("PuTTY-User-Key-File")?"this is a key of PuTTY: puttygen exports it for OpenSSH":/(ssh|ecdsa)-\S{1,40} AAAA|BEGIN (SSH2 )?PUBLIC KEY/.test(t)?"this is \
a public key: pass the private one, which is the file without .pub":t.includes("PRIVATE KEY-----")?"this private key lacks its first or last line":Pe(t)?"this i\
s a private key in bare base64: pass its file, with the lines BEGIN and END":/^\s*\{/.test(t)?"this is JSON, such as a JWK: export the key as PKCS #8":"this is \
not the content of a private key file of OpenSSH or PKCS #8. For a path, read the file first; for 32 raw bytes, call new Signer"}function Zc(t){let e=qe(t);if(e&&
e[0]===48&&e.includes(0))return Fc(e);if(!e&&typeof t!="string")throw new TypeError("a private key is text or bytes: export a CryptoKey, KeyObject or JWK as PKC\
S #8");let n=We(t,"the key").replace(/\\[rn]/g,`
`);if(n.split(/BEGIN [A-Z ]{0,20}PRIVATE KEY/,3).length>2)throw new TypeError("this file has several private keys: pass one");let[,r,o]=/-----BEGIN ([A-Z ]{0,20})PRIVATE KEY-----([^]*?)-----END \1PRIVATE KEY-----/.
exec(n)??[];if(o===void 0)throw new TypeError(Eh(n));if(r==="ENCRYPTED ")throw new TypeError("this key of PKCS #8 has a passphrase: openssl pkey removes it from\
 a copy");let s=at(o.replace(/\s/g,""))??ee;if(r==="OPENSSH ")return wh(s);if(r==="")return Fc(s);throw new TypeError(`this key has another type, such as RSA or\
 EC: ${ii}`)}function Gc(t){let e=ce.getPublicKey(t),n=hn(4),r=q(n,n,He(mo,e,q(t,e),ee)),o=Uint8Array.from({length:-r.length&7},(i,a)=>a+1);return`-----BEGIN OP\
ENSSH PRIVATE KEY-----
${Le(q(ir,si,He(He(mo,e),q(r,o)))).replace(/.{1,70}/g,`$&
`)}-----END OPENSSH PRIVATE KEY-----
`}var Bh=32,vh=64,Sh=t=>typeof t=="number"&&(t&255)===t,bo=class t{#e;constructor(e){Q(arguments,1);let n=Array.isArray(e)&&[...e].every(Sh)?e:qe(e);if(n?.length!==
In)throw new TypeError("new Signer takes 32 secret bytes, and no text: Signer.parse reads a key file");this.#e=Uint8Array.from(n),this.publicKey=Ft(ce.getPublicKey(
this.#e))}static generate(){return Q(arguments,0),new t(hn(In))}static parse(e){return Q(arguments,1),new t(Zc(e))}export(){return Q(arguments,0),Gc(this.#e)}sign(e){
Q(arguments,1);let n=typeof e=="string"?e:qe(e);if(n===null||typeof n=="string"&&!/^([0-9a-f]{2})*$/i.test(n))throw new TypeError("sign takes bytes");return ce.
sign(n,this.#e)}};function Vc(t,e){let{algorithm:n,type:r}=Object(t);if(n&&n.name!=="Ed25519")throw new TypeError("the signer's CryptoKey is not an Ed25519 key");
return!!n&&r===e}async function yo(t){let e=Object(t),{publicKey:n,privateKey:r}=e;if(!n||typeof e.sign!="function"&&!Vc(r,"private"))throw new TypeError("a sig\
ner is a Signer, a CryptoKeyPair, or an object with publicKey and sign: Signer.parse reads a key file");let o=qe(Vc(n,"public")?await crypto.subtle.exportKey("r\
aw",n):n),s=Je(o?.length===Bh?Ft(o):n),i=async c=>typeof e.sign=="function"?e.sign(c):crypto.subtle.sign("Ed25519",r,c);async function a(c,f){let l=c.left>0&&await c.
wait(1/0,i(bs(f)));if(c.signal?.aborted)throw c.signal.reason;if(!l)throw new se("the signer has not signed in time, so nothing was sent",{status:0,code:"unreac\
hable"});let u=qe(l.value);if(u?.length!==vh)throw new TypeError("the signer's sign did not return the 64 bytes of an Ed25519 signature, as a Uint8Array or an A\
rrayBuffer");if(e.sign!==bo.prototype.sign&&!Cr(s.bytes,f,u))throw new TypeError("the signer's sign returned a signature that does not match its publicKey and t\
he data");return u}return{key:s,sign:a}}var kh=4096;function Ah(t){let e=Number.isSafeInteger(t)?String(t):t;if(typeof e!="string"||!/^[\w-]{1,64}$/.test(e))throw new TypeError("the id of an entry has\
 1 to 64 of a-z A-Z 0-9 - _");if(Pe(e))throw new TypeError("the id is a private key");return e}var go=t=>Je(t).text,wo={fresh:an,signal:cn},ai={id:Ah,signal:cn},
zc={from:Kt(0),to:Kt(1),since:ps,until:ps},Yc=({from:t,to:e,since:n,until:r})=>St.of({from:t||void 0,to:e,since:n,until:r});function Th({from:t,to:e,since:n,until:r,
last:o,offset:s,writer:i,changes:a}){if([t,n,o,s].filter(Boolean).length>1)throw new TypeError("from, since, last and offset each say where to begin, and cannot\
 be combined");if(o&&(e||r))throw new TypeError("last counts from the end of the topic, and cannot be combined with to or until");if(i&&a)throw new TypeError("w\
riter and changes cannot be combined")}var Oh=(t,e)=>Object.defineProperties({...t},{value:{get(){throw new se(`the value of entry ${t.number} of the topic "${e}\
" is pruned: no node that was asked has it`,{status:410,code:"pruned"})}},toJSON:{value:()=>t}}),_h=t=>({topic:t.string("topic"),digest:$(t.hex("digest",32)),outcome:t.
string("outcome"),number:t.integer("number"),count:t.integer("count"),block:t.integer("block"),index:t.integer("index"),time:new Date(t.integer("time"))});function ci(t){
throw t instanceof _t?new se(t.message,{status:0,code:"unreachable"}):t}var xo=class{#e;#t;constructor(e,n,r){if(typeof r!="string"||!Et(r))throw new TypeError(
'the name of a topic has up to 255 of a-z 0-9 / . - _ @ : +, and no part is empty, "." or ".."');this.#e=e,this.#t=n,this.name=r}async append(e,n,r={}){Q(arguments,
3);let{ifCount:o,id:s,signal:i}=me(r,{ifCount:Kt(0),...ai}),a=this.#e.call({signal:i});return this.#r(a,io(e),await yo(n),o===void 0?"":`if-count ${o}
`,"appended",s)}async setWriters(e,n,r={}){Q(arguments,3);let{owner:o,ifVersion:s,id:i,signal:a}=me(r,{owner:go,ifVersion:Kt(0),...ai}),c=this.#e.call({signal:a}),
f=e==="anybody",l=f?[]:(Array.isArray(e)?[...e]:[e]).flatMap(d=>Lr(d)),u=await yo(n),h={owner:o?go(o):u.key.text,anybody:f,writers:[...new Set(l.map(Ft))]};if(!Gn(
h))throw new TypeError("a policy has an owner and up to 100 writers");return this.#n(c,h,u,s??(await this.#o(c,!0).catch(ci))?.version??0,i)}async transfer(e,n,r={}){
Q(arguments,3);let{ifVersion:o,id:s,signal:i}=me(r,{ifVersion:Kt(1),...ai}),a=this.#e.call({signal:i}),c={owner:go(e),writers:[],anybody:!1},f=await yo(n);if(!Gn(
c))throw new TypeError("a policy has an owner");let l=await this.#o(a,!0,o).catch(ci);if(l)return this.#n(a,{...l,owner:c.owner},f,l.version,s);throw o?new se(`\
the condition failed: the policy of the topic "${this.name}" has no version ${o}`,{status:409,code:"condition_failed"}):new se(`there is no topic "${this.name}"`,
{status:404,code:"not_found"})}#n(e,n,r,o,s){return this.#r(e,q(fn(n)),r,`if-version ${o}
`,"changed",s).catch(i=>{throw i instanceof lt&&(i.ifVersion=o),i})}async#r(e,n,r,o,s,i=$(hn(16))){let a=this.#e,c=r.key.bytes,f=q(`abad-entry/v1
cluster ${await a.confirmedID(e).catch(ci)}
topic ${this.name}
nonce ${i}
${o}
`,n),l=q(Uint8Array.of(255),"abad-entry",c,await r.sign(e,f),f),u=Le(l),h=$(Z(c,f)),d=async(w,b,g)=>{let y=a.patience(b),E=q(JSON.stringify({entries:[u],after:g})),
k=await a.request(w,b,`/v1/topics?timeout=${y}ms`,kh,{body:E,wait:y,headers:{"Content-Type":"application/json"}}),A=_e(k,_=>_h(new W(_.array("receipts")[0])));if(A.
outcome==="pending")throw new K("it is not in a block yet");if(A.topic!==this.name||A.digest!==h||![s,"not_allowed","condition_failed"].includes(A.outcome))throw Ee(
"the receipt is not one for this entry");return A},p=await a.write(e,()=>i,{size:l.length,entry:!0},async w=>{let b=await d(w,e);return!a.several||!o&&b.outcome===
s?b:a.confirm(e.within(2*a.patience(e)),(g,y)=>d(g,y,b.block)).catch(g=>{throw a.needed>a.all.length?new lt(i,g.message):new K(`its receipt is not confirmed: ${g.
message}`)})});if(this.#t.wrote(p.block),p.outcome===s)return p;let m=p.outcome==="not_allowed"?"this key is not allowed to write":"the condition failed";throw new se(
`${m}: the count of the topic "${this.name}" is ${p.count}`,{status:409,code:p.outcome})}async*entries(e={}){Q(arguments,1);let n={last:Kt(1),offset:Kt(0),writer:xt(
go),changes:an},{follow:r,fresh:o,signal:s,...i}=me(e,{...zc,...n,follow:an,...wo});Th(i);let{to:a,until:c,...f}=i,l=Yc(i),u={follow:r,fresh:o,to:a},h=Date.now();
for await(let{page:d}of this.#s(this.#e.call({signal:s}),f,u)){for(let p of d.entries)if(l.beyond(p)||(yield p,l.closedBy(p,!!f.changes)))return;if(c&&d.end&&h>
l.until+je)return;h=Date.now()}}async last(e={}){Q(arguments,1);let{fresh:n,signal:r}=me(e,wo),[o=null]=(await this.#i(this.#e.call({signal:r}),{last:1},n)).entries;
return o?.pruned?Oh(o,this.name):o}async policy(e={}){Q(arguments,1);let{fresh:n,signal:r}=me(e,wo);return this.#o(this.#e.call({signal:r}),n)}async#o(e,n,r){let{
entries:o,offset:s}=await this.#i(e,{changes:!0,...r?{offset:r-1}:{last:1}},n),i=o[0]?.policy;return i?{...i,version:s+1}:null}async prove(e={}){Q(arguments,1);
let{fresh:n,signal:r,...o}=me(e,{...zc,...wo}),{range:s}=Yc(o),i=this.#e,a=await i.confirmedKey(i.call({signal:r})),c=await xs(s,(f,l)=>this.#s(i.call({signal:r}),
f,{fresh:n&&!f.changes,key:a,least:l,to:s.to}));return Es(a,c,s),c}#s(e,n,r){return new po(this.#e,this.#t,{...n,topic:this.name},r).read(e)}async#i(e,n,r){let{
value:o}=await this.#s(e,n,{fresh:r}).next();return o.page}};var Xc=40<<20,Wc=4096,fi=t=>({block:t.integer("block"),index:t.integer("index"),id:$(t.hex("id",16))});function Ih(t){try{return $(Wn(t).id)}catch(e){if(!(e instanceof
Ke))throw e;return}}var Jc=t=>typeof t=="object"&&t!==null?{at:Re(sr(t))}:{id:Js(t)},ar={fresh:an,signal:cn},Nh={cluster:t=>t,urls:xt(t=>{if(!Array.isArray(t))throw new TypeError(
"urls is an array of addresses");return Array.from(t,js)}),key:xt(Oc),token:xt(_c),timeout(t){if(typeof t!="number"||!(t>0))throw new TypeError("timeout is a po\
sitive number of milliseconds");return t},ca(t){if(t&&!/-----BEGIN [A-Z0-9 ]*CERTIFICATE-----/.test(We(t,"ca")))throw new TypeError("ca has no certificate in PE\
M: pass the content of the file");return t?We(t,"ca"):void 0}},li=class{#e;#t;constructor(e,n=Gs){if(Q(arguments,2),typeof n!="function")throw new TypeError("to\
o many arguments: all options are in one object");let{cluster:r,urls:o,key:s,token:i,timeout:a=6e4,ca:c}=me(e,Nh);if(c&&n===Gs)throw new TypeError("ca works onl\
y in Node.js: a browser has its own certificates");let f=r===void 0?void 0:Fs(r),l=o?.map(h=>f?.addresses.find(d=>d.url===h)??{url:h})??f?.addresses;if(!l?.length)
throw new TypeError("a client needs urls, or a cluster.toml whose nodes have an api");if(i&&l.some(({url:h})=>Tc(h)))throw new TypeError("a token requires https\
: over http, anyone on the network path could read it");let u=s??f?.key;this.key=u===void 0?void 0:ae(u).hex,this.#e=new fo(l,n,{...f,key:this.key,token:i,timeout:a}),
this.#t=new oo(this.#e)}async status(e={}){Q(arguments,1);let{fresh:n,signal:r}=me(e,ar),o=this.#e,s=o.call({signal:r});return o.tour(s,async i=>(await o.status(
i,s,n)).document)}async newId(e={}){Q(arguments,1);let n=this.#e.call(me(e,{signal:cn}));return this.#e.tour(n,async(r,o)=>Qs(o,this.#e.liars),{surveyed:!0})}async submit(e,n={}){
Q(arguments,2);let{id:r,signal:o}=me(n,{id:Js,signal:cn}),s=this.#e,i=s.call({signal:o}),a=io(e),c=new Set,f=r??Ih(a)??"",l=async(u,h)=>{let d=s.patience(i),p={
"Content-Type":"application/octet-stream","Idempotency-Key":f,...h},m=_e(await s.request(u,i,`/v1/values?timeout=${d}ms`,Wc,{body:a,headers:p,wait:d}),fi);if(m.
id!==f||m.block===0)throw Ee("the receipt is not one for this value");return m};return s.write(i,()=>f,{size:a.length},async(u,h)=>{f||=Qs(h,s.liars);try{return await l(
u)}catch(d){if(Gt(d,409)&&r===void 0)return l(u,{"Abad-Own-Id":"true"}).catch(p=>{throw p.unsent&&s.several&&(p.unsent=!1),p});if(Gt(d,409)&&s.several&&(await Promise.
all(s.all.map(m=>m===u?"other":this.#n(m,i,f,a)))).filter(m=>m==="other").length>s.liars)throw new lt(f,d.message,d);if(Gt(d,410)){let p=await this.#n(u,i,f,a);
if(typeof p=="object")return p;if(p==="absent"&&c.add(u).size>=s.needed)throw new se("the id has expired, and the log does not have the value: use a new id",d)}
throw d}})}async#n(e,n,r,o){let s;try{s=_e(await this.#r(e,n,`/v1/values/${r}`,Wc),fi);let i=_e(await this.#e.request(e,n,`/v1/log/${Re(s)}`,ti),uo);return i.id!==
r?"unsure":F(i.value,o)?{...s,id:r}:"other"}catch(i){return!s&&nr(i)?"absent":"unsure"}}#r(e,n,r,o){return this.#e.request(e,n,r+"?fresh=true",o).catch(s=>{if(!Gt(
s,400))throw s;return this.#e.request(e,n,r,o)})}async get(e,n={}){Q(arguments,2);let{fresh:r,signal:o}=me(n,ar);return(await this.#o(Jc(e),this.key,this.#e.call(
{signal:o}),r))?.entry??null}async prove(e,n={}){Q(arguments,2);let{fresh:r,signal:o}=me(n,ar),s=Jc(e),i=this.#e.call({signal:o});return(await this.#o(s,await this.#e.
confirmedKey(i),i,r))?.document??null}#o({at:e,id:n},r,o,s){let i=this.#e,a=e?`/v1/log/${e}/proof`:`/v1/values/${n}/proof`,c=u=>u.then(h=>{let d=r?qs(r,h):_e(h,
p=>({...fi(p),value:p.base64("value")}));return v(e?Re(d)===e:d.id===n,"value","the proof is of another value"),v(!e||!("indexProved"in d)||d.indexProved,"index",
"only the block is proved, and not the index"),{document:h,entry:d}},h=>nr(h)?null:Promise.reject(h)),f=(u,h)=>c(i.request(u,h,a+(s?"?fresh=true":""),Xc));if(s&&
!r)return i.confirm(o,f,u=>u?Re(u.entry)+$(Z(u.entry.id,u.entry.value)):"");let l=new Set;return i.tour(o,async u=>{let h=await f(u,o)??(s||!i.several?null:await c(
this.#r(u,o,a,Xc)));if(h||l.add(u).size>=i.needed)return h;throw new K(`it does not have the value, which ${i.needed} nodes must confirm`,{passing:!1})})}async*log(e={}){
Q(arguments,1),yield*Kc(this.#e,me(e,{from:sr,follow:an,...ar}))}topic(e){return Q(arguments,1),new xo(this.#e,this.#t,e)}async*topics(e="",n={}){if(Q(arguments,
2),typeof e!="string"||!(Et(e)||Et(e+"a")))throw new TypeError("the prefix is not the beginning of a topic's name");yield*jc(this.#e,this.#t,e,me(n,ar))}};var Uh="0.4.1";export{li as Client,ie as ProofError,se as Refused,Ke as Shut,bo as Signer,vt as TopicChecker,_t as Unavailable,lt as Unknown,xs as assembleTopic,Xe as bls12_381,
Mu as certifies,is as encodePairing,Kl as fingerprint,Du as lockOf,Cu as openEnvelope,Ru as openValue,_r as randomScalar,vl as ristretto255,Lu as sealTo,Uu as sealValue,
nl as verifyAttestation,rl as verifyBeacon,tl as verifyDecision,cs as verifyEras,Pu as verifyText,Es as verifyTopic,qs as verifyValue,Uh as version};
