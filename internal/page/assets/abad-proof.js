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
var Bt=class extends Error{name="ProofError";otherSigner=!1;constructor(t,r){super(`step ${t}: ${r}`),this.step=t,this.reason=r}};function _(e,t,r){if(!e)throw new Bt(
t,r)}var me=typeof globalThis=="object"&&"crypto"in globalThis?globalThis.crypto:void 0;function Dt(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function er(e){if(!Number.isSafeInteger(e)||e<0)throw new Error(
"positive integer expected, got "+e)}function W(e,...t){if(!Dt(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("U\
int8Array expected of length "+t+", got length="+e.length)}function nr(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function po(e,t){W(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function ge(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function yn(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}function ct(e,t){return e<<32-t|
e>>>t}var mo=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Ei=Array.from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function j(e){
if(W(e),mo)return e.toHex();let t="";for(let r=0;r<e.length;r++)t+=Ei[e[r]];return t}var Ft={_0:48,_9:57,A:65,F:70,a:97,f:102};function bo(e){if(e>=Ft._0&&e<=Ft.
_9)return e-Ft._0;if(e>=Ft.A&&e<=Ft.F)return e-(Ft.A-10);if(e>=Ft.a&&e<=Ft.f)return e-(Ft.a-10)}function ye(e){if(typeof e!="string")throw new Error("hex string\
 expected, got "+typeof e);if(mo)return Uint8Array.fromHex(e);let t=e.length,r=t/2;if(t%2)throw new Error("hex string expected, got unpadded hex of length "+t);
let n=new Uint8Array(r);for(let o=0,s=0;o<r;o++,s+=2){let i=bo(e.charCodeAt(s)),c=bo(e.charCodeAt(s+1));if(i===void 0||c===void 0){let a=e[s]+e[s+1];throw new Error(
'hex string expected, got non-hex character "'+a+'" at index '+s)}n[o]=i*16+c}return n}function Mt(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function rr(e){return typeof e=="string"&&(e=Mt(e)),W(e),e}function z(...e){let t=0;for(let n=0;n<e.length;n++){let o=e[n];W(o),t+=o.length}let r=new Uint8Array(t);for(let n=0,o=0;n<e.length;n++){let s=e[n];r.set(s,o),o+=
s.length}return r}var gn=class{};function or(e){let t=n=>e().update(rr(n)).digest(),r=e();return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=()=>e(),t}function ne(e=32){if(me&&typeof me.getRandomValues=="function")return me.getRandomValues(new Uint8Array(e));if(me&&typeof me.randomBytes=="function")return Uint8Array.
from(me.randomBytes(e));throw new Error("crypto.getRandomValues must be defined")}function vi(e,t,r,n){if(typeof e.setBigUint64=="function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),c=Number(r&s),a=n?
4:0,f=n?0:4;e.setUint32(t+a,i,n),e.setUint32(t+f,c,n)}function go(e,t,r){return e&t^~e&r}function yo(e,t,r){return e&t^e&r^t&r}var je=class extends gn{constructor(t,r,n,o){
super(),this.finished=!1,this.length=0,this.pos=0,this.destroyed=!1,this.blockLen=t,this.outputLen=r,this.padOffset=n,this.isLE=o,this.buffer=new Uint8Array(t),
this.view=yn(this.buffer)}update(t){nr(this),t=rr(t),W(t);let{view:r,buffer:n,blockLen:o}=this,s=t.length;for(let i=0;i<s;){let c=Math.min(o-this.pos,s-i);if(c===
o){let a=yn(t);for(;o<=s-i;i+=o)this.process(a,i);continue}n.set(t.subarray(i,i+c),this.pos),this.pos+=c,i+=c,this.pos===o&&(this.process(r,0),this.pos=0)}return this.
length+=t.length,this.roundClean(),this}digestInto(t){nr(this),po(t,this),this.finished=!0;let{buffer:r,view:n,blockLen:o,isLE:s}=this,{pos:i}=this;r[i++]=128,ge(
this.buffer.subarray(i)),this.padOffset>o-i&&(this.process(n,0),i=0);for(let d=i;d<o;d++)r[d]=0;vi(n,o-8,BigInt(this.length*8),s),this.process(n,0);let c=yn(t),
a=this.outputLen;if(a%4)throw new Error("_sha2: outputLen should be aligned to 32bit");let f=a/4,l=this.get();if(f>l.length)throw new Error("_sha2: outputLen bi\
gger than state");for(let d=0;d<f;d++)c.setUint32(4*d,l[d],s)}digest(){let{buffer:t,outputLen:r}=this;this.digestInto(t);let n=t.slice(0,r);return this.destroy(),
n}_cloneInto(t){t||(t=new this.constructor),t.set(...this.get());let{blockLen:r,buffer:n,length:o,finished:s,destroyed:i,pos:c}=this;return t.destroyed=i,t.finished=
s,t.length=o,t.pos=c,o%r&&t.buffer.set(n),t}clone(){return this._cloneInto()}},Vt=Uint32Array.from([1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,
528734635,1541459225]);var st=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,1595750129,1359893119,2917565137,2600822924,725511199,528734635,
4215389547,1541459225,327033209]);var xn=BigInt(4294967295),xo=BigInt(32);function Si(e,t=!1){return t?{h:Number(e&xn),l:Number(e>>xo&xn)}:{h:Number(e>>xo&xn)|0,l:Number(e&xn)|0}}function wo(e,t=!1){
let r=e.length,n=new Uint32Array(r),o=new Uint32Array(r);for(let s=0;s<r;s++){let{h:i,l:c}=Si(e[s],t);[n[s],o[s]]=[i,c]}return[n,o]}var sr=(e,t,r)=>e>>>r,ir=(e,t,r)=>e<<32-r|t>>>r,xe=(e,t,r)=>e>>>r|t<<32-r,we=(e,t,r)=>e<<32-r|t>>>r,Ye=(e,t,r)=>e<<64-r|t>>>r-32,$e=(e,t,r)=>e>>>r-32|t<<64-r;function Ct(e,t,r,n){let o=(t>>>0)+(n>>>0);return{h:e+r+(o/2**32|0)|0,l:o|0}}var Bo=(e,t,r)=>(e>>>0)+(t>>>0)+(r>>>0),Eo=(e,t,r,n)=>t+r+n+(e/2**32|0)|0,vo=(e,t,r,n)=>(e>>>
0)+(t>>>0)+(r>>>0)+(n>>>0),So=(e,t,r,n,o)=>t+r+n+o+(e/2**32|0)|0,_o=(e,t,r,n,o)=>(e>>>0)+(t>>>0)+(r>>>0)+(n>>>0)+(o>>>0),Ao=(e,t,r,n,o,s)=>t+r+n+o+s+(e/2**32|0)|
0;var Ai=Uint32Array.from([1116352408,1899447441,3049323471,3921009573,961987163,1508970993,2453635748,2870763221,3624381080,310598401,607225278,1426881987,1925078388,
2162078206,2614888103,3248222580,3835390401,4022224774,264347078,604807628,770255983,1249150122,1555081692,1996064986,2554220882,2821834349,2952996808,3210313671,
3336571891,3584528711,113926993,338241895,666307205,773529912,1294757372,1396182291,1695183700,1986661051,2177026350,2456956037,2730485921,2820302411,3259730800,
3345764771,3516065817,3600352804,4094571909,275423344,430227734,506948616,659060556,883997877,958139571,1322822218,1537002063,1747873779,1955562222,2024104815,2227730452,
2361852424,2428436474,2756734187,3204031479,3329325298]),re=new Uint32Array(64),cr=class extends je{constructor(t=32){super(64,t,8,!1),this.A=Vt[0]|0,this.B=Vt[1]|
0,this.C=Vt[2]|0,this.D=Vt[3]|0,this.E=Vt[4]|0,this.F=Vt[5]|0,this.G=Vt[6]|0,this.H=Vt[7]|0}get(){let{A:t,B:r,C:n,D:o,E:s,F:i,G:c,H:a}=this;return[t,r,n,o,s,i,c,
a]}set(t,r,n,o,s,i,c,a){this.A=t|0,this.B=r|0,this.C=n|0,this.D=o|0,this.E=s|0,this.F=i|0,this.G=c|0,this.H=a|0}process(t,r){for(let d=0;d<16;d++,r+=4)re[d]=t.getUint32(
r,!1);for(let d=16;d<64;d++){let u=re[d-15],h=re[d-2],b=ct(u,7)^ct(u,18)^u>>>3,g=ct(h,17)^ct(h,19)^h>>>10;re[d]=g+re[d-7]+b+re[d-16]|0}let{A:n,B:o,C:s,D:i,E:c,F:a,
G:f,H:l}=this;for(let d=0;d<64;d++){let u=ct(c,6)^ct(c,11)^ct(c,25),h=l+u+go(c,a,f)+Ai[d]+re[d]|0,g=(ct(n,2)^ct(n,13)^ct(n,22))+yo(n,o,s)|0;l=f,f=a,a=c,c=i+h|0,
i=s,s=o,o=n,n=h+g|0}n=n+this.A|0,o=o+this.B|0,s=s+this.C|0,i=i+this.D|0,c=c+this.E|0,a=a+this.F|0,f=f+this.G|0,l=l+this.H|0,this.set(n,o,s,i,c,a,f,l)}roundClean(){
ge(re)}destroy(){this.set(0,0,0,0,0,0,0,0),ge(this.buffer)}};var Oo=wo(["0x428a2f98d728ae22","0x7137449123ef65cd","0xb5c0fbcfec4d3b2f","0xe9b5dba58189dbbc","0x3956c25bf348b538","0x59f111f1b605d019","0x923f82a4af194f9b","0\
xab1c5ed5da6d8118","0xd807aa98a3030242","0x12835b0145706fbe","0x243185be4ee4b28c","0x550c7dc3d5ffb4e2","0x72be5d74f27b896f","0x80deb1fe3b1696b1","0x9bdc06a725c7\
1235","0xc19bf174cf692694","0xe49b69c19ef14ad2","0xefbe4786384f25e3","0x0fc19dc68b8cd5b5","0x240ca1cc77ac9c65","0x2de92c6f592b0275","0x4a7484aa6ea6e483","0x5cb0\
a9dcbd41fbd4","0x76f988da831153b5","0x983e5152ee66dfab","0xa831c66d2db43210","0xb00327c898fb213f","0xbf597fc7beef0ee4","0xc6e00bf33da88fc2","0xd5a79147930aa725",
"0x06ca6351e003826f","0x142929670a0e6e70","0x27b70a8546d22ffc","0x2e1b21385c26c926","0x4d2c6dfc5ac42aed","0x53380d139d95b3df","0x650a73548baf63de","0x766a0abb3c\
77b2a8","0x81c2c92e47edaee6","0x92722c851482353b","0xa2bfe8a14cf10364","0xa81a664bbc423001","0xc24b8b70d0f89791","0xc76c51a30654be30","0xd192e819d6ef5218","0xd6\
9906245565a910","0xf40e35855771202a","0x106aa07032bbd1b8","0x19a4c116b8d2d0c8","0x1e376c085141ab53","0x2748774cdf8eeb99","0x34b0bcb5e19b48a8","0x391c0cb3c5c95a6\
3","0x4ed8aa4ae3418acb","0x5b9cca4f7763e373","0x682e6ff3d6b2b8a3","0x748f82ee5defb2fc","0x78a5636f43172f60","0x84c87814a1f0ab72","0x8cc702081a6439ec","0x90befff\
a23631e28","0xa4506cebde82bde9","0xbef9a3f7b2c67915","0xc67178f2e372532b","0xca273eceea26619c","0xd186b8c721c0c207","0xeada7dd6cde0eb1e","0xf57d4f7fee6ed178","0\
x06f067aa72176fba","0x0a637dc5a2c898a6","0x113f9804bef90dae","0x1b710b35131c471b","0x28db77f523047d84","0x32caab7b40c72493","0x3c9ebe0a15c9bebc","0x431d67c49c10\
0d4c","0x4cc5d4becb3e42b6","0x597f299cfc657e2a","0x5fcb6fab3ad6faec","0x6c44198c4a475817"].map(e=>BigInt(e))),Oi=Oo[0],Ii=Oo[1],oe=new Uint32Array(80),se=new Uint32Array(
80),ar=class extends je{constructor(t=64){super(128,t,16,!1),this.Ah=st[0]|0,this.Al=st[1]|0,this.Bh=st[2]|0,this.Bl=st[3]|0,this.Ch=st[4]|0,this.Cl=st[5]|0,this.
Dh=st[6]|0,this.Dl=st[7]|0,this.Eh=st[8]|0,this.El=st[9]|0,this.Fh=st[10]|0,this.Fl=st[11]|0,this.Gh=st[12]|0,this.Gl=st[13]|0,this.Hh=st[14]|0,this.Hl=st[15]|0}get(){
let{Ah:t,Al:r,Bh:n,Bl:o,Ch:s,Cl:i,Dh:c,Dl:a,Eh:f,El:l,Fh:d,Fl:u,Gh:h,Gl:b,Hh:g,Hl:y}=this;return[t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,y]}set(t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,y){
this.Ah=t|0,this.Al=r|0,this.Bh=n|0,this.Bl=o|0,this.Ch=s|0,this.Cl=i|0,this.Dh=c|0,this.Dl=a|0,this.Eh=f|0,this.El=l|0,this.Fh=d|0,this.Fl=u|0,this.Gh=h|0,this.
Gl=b|0,this.Hh=g|0,this.Hl=y|0}process(t,r){for(let m=0;m<16;m++,r+=4)oe[m]=t.getUint32(r),se[m]=t.getUint32(r+=4);for(let m=16;m<80;m++){let E=oe[m-15]|0,S=se[m-
15]|0,I=xe(E,S,1)^xe(E,S,8)^sr(E,S,7),T=we(E,S,1)^we(E,S,8)^ir(E,S,7),L=oe[m-2]|0,B=se[m-2]|0,A=xe(L,B,19)^Ye(L,B,61)^sr(L,B,6),U=we(L,B,19)^$e(L,B,61)^ir(L,B,6),
N=vo(T,U,se[m-7],se[m-16]),x=So(N,I,A,oe[m-7],oe[m-16]);oe[m]=x|0,se[m]=N|0}let{Ah:n,Al:o,Bh:s,Bl:i,Ch:c,Cl:a,Dh:f,Dl:l,Eh:d,El:u,Fh:h,Fl:b,Gh:g,Gl:y,Hh:p,Hl:w}=this;
for(let m=0;m<80;m++){let E=xe(d,u,14)^xe(d,u,18)^Ye(d,u,41),S=we(d,u,14)^we(d,u,18)^$e(d,u,41),I=d&h^~d&g,T=u&b^~u&y,L=_o(w,S,T,Ii[m],se[m]),B=Ao(L,p,E,I,Oi[m],
oe[m]),A=L|0,U=xe(n,o,28)^Ye(n,o,34)^Ye(n,o,39),N=we(n,o,28)^$e(n,o,34)^$e(n,o,39),x=n&s^n&c^s&c,v=o&i^o&a^i&a;p=g|0,w=y|0,g=h|0,y=b|0,h=d|0,b=u|0,{h:d,l:u}=Ct(
f|0,l|0,B|0,A|0),f=c|0,l=a|0,c=s|0,a=i|0,s=n|0,i=o|0;let k=Bo(A,N,v);n=Eo(k,B,U,x),o=k|0}({h:n,l:o}=Ct(this.Ah|0,this.Al|0,n|0,o|0)),{h:s,l:i}=Ct(this.Bh|0,this.
Bl|0,s|0,i|0),{h:c,l:a}=Ct(this.Ch|0,this.Cl|0,c|0,a|0),{h:f,l}=Ct(this.Dh|0,this.Dl|0,f|0,l|0),{h:d,l:u}=Ct(this.Eh|0,this.El|0,d|0,u|0),{h,l:b}=Ct(this.Fh|0,this.
Fl|0,h|0,b|0),{h:g,l:y}=Ct(this.Gh|0,this.Gl|0,g|0,y|0),{h:p,l:w}=Ct(this.Hh|0,this.Hl|0,p|0,w|0),this.set(n,o,s,i,c,a,f,l,d,u,h,b,g,y,p,w)}roundClean(){ge(oe,se)}destroy(){
ge(this.buffer),this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0)}};var Xe=or(()=>new cr);var Be=or(()=>new ar);var ur=BigInt(0),wn=BigInt(1);function Ee(e,t=""){if(typeof e!="boolean"){let r=t&&`"${t}"`;throw new Error(r+"expected boolean, got type="+typeof e)}return e}function ie(e,t,r=""){let n=Dt(
e),o=e?.length,s=t!==void 0;if(!n||s&&o!==t){let i=r&&`"${r}" `,c=s?` of length ${t}`:"",a=n?`length=${o}`:`type=${typeof e}`;throw new Error(i+"expected Uint8A\
rray"+c+", got "+a)}return e}function Io(e){if(typeof e!="string")throw new Error("hex string expected, got "+typeof e);return e===""?ur:BigInt("0x"+e)}function at(e){return Io(j(e))}function ht(e){
return W(e),Io(j(Uint8Array.from(e).reverse()))}function Q(e,t){return ye(e.toString(16).padStart(t*2,"0"))}function lr(e,t){return Q(e,t).reverse()}function X(e,t,r){let n;if(typeof t=="string")try{n=ye(t)}catch(s){throw new Error(e+" must be hex string or Uint8Array, cause: "+s)}else if(Dt(t))n=Uint8Array.
from(t);else throw new Error(e+" must be hex string or Uint8Array");let o=n.length;if(typeof r=="number"&&o!==r)throw new Error(e+" of length "+r+" expected, go\
t "+o);return n}function P(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}function dr(e){return Uint8Array.from(
e)}var fr=e=>typeof e=="bigint"&&ur<=e;function hr(e,t,r){return fr(e)&&fr(t)&&fr(r)&&t<=e&&e<r}function Bn(e,t,r,n){if(!hr(t,r,n))throw new Error("expected valid "+
e+": "+r+" <= n < "+n+", got "+t)}function Kt(e){let t;for(t=0;e>ur;e>>=wn,t+=1);return t}function To(e,t){return e>>BigInt(t)&wn}var Tt=e=>(wn<<BigInt(e))-wn;function No(e){return typeof e=="function"&&Number.isSafeInteger(e.outputLen)}function zt(e,t,r={}){if(!e||typeof e!="object")throw new Error("expected valid op\
tions object");function n(o,s,i){let c=e[o];if(i&&c===void 0)return;let a=typeof c;if(a!==s||c===null)throw new Error(`param "${o}" is invalid: expected ${s}, g\
ot ${a}`)}Object.entries(t).forEach(([o,s])=>n(o,s,!1)),Object.entries(r).forEach(([o,s])=>n(o,s,!0))}var ke=()=>{throw new Error("not implemented")};function ce(e){
let t=new WeakMap;return(r,...n)=>{let o=t.get(r);if(o!==void 0)return o;let s=e(r,...n);return t.set(r,s),s}}var tt=new Uint8Array,F=(...e)=>z(...e.map(t=>typeof t=="string"?Mt(t):t)),K=(...e)=>Xe(F(...e)),Et=e=>new DataView(e.buffer,e.byteOffset,e.length);function ae(e){
let t=new Uint8Array(8);return Et(t).setBigUint64(0,BigInt(e)),t}function Nt(e){try{return ye(e)}catch{return null}}function En(e){let r="";for(let n=0;n<e.length;n+=
12288)r+=btoa(String.fromCharCode(...e.subarray(n,n+12288)));return r}var ko=new Int8Array(128).fill(-1);[..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwx\
yz0123456789+/"].forEach((e,t)=>ko[e.charCodeAt(0)]=t);function We(e){if(e.length%4!==0)return null;let t=e.length-(e.endsWith("==")?2:e.endsWith("=")?1:0),r=new Uint8Array(
Math.floor(t*3/4));for(let n=0,o=0,s=0,i=0;n<t;n++){let c=ko[e.charCodeAt(n)]??-1;if(c<0)return null;s=s<<6|c,(i+=6)>=8&&(r[o++]=s>>(i-=8))}return r}var Ti=16<<20,Uo=65536,pr=0,Lo=1,Ni=2,ki=4,Li=5,Ri=244,Ui=245,qo=246,Ro=32,mr="a later format, which needs a newer checker",br=class{at=0;constructor(t,r){this.
data=t,this.step=r}need(t,r){t||_(!1,this.step,`CBOR at byte ${this.at}: ${r}`)}accept(t){return this.data[this.at]!==t?!1:(this.at++,!0)}skip(t){this.need(t<=this.
data.length-this.at,"cut short"),this.at+=Number(t)}head(t){this.skip(1);let r=this.data[this.at-1],n=r&31;if(this.need(r>>5===t&&n<28,"wrong type"),n<24)return n;
let o=1<<n-24;this.skip(o);let s=0n;for(let i=this.at-o;i<this.at;i++)s=s<<8n|BigInt(this.data[i]);return this.need(s>=(o===1?24:2**(4*o)),"a number is longer t\
han needed"),o===8?s:Number(s)}elements(t){let r=this.accept(qo)?0:this.head(ki);return this.need(r<=t,"too many elements"),Number(r)}};function jt(e,t,r){let n=new br(
t,r);n.need(t.length<=Ti,"more than 16 MiB");let o=e(n);return n.need(n.at===t.length,"bytes are left over"),o}var fe=e=>BigInt(e.head(pr)),vn=e=>t=>{let r=t.head(
pr);return t.need(r<2**e,"a number is too large"),Number(r)};function Ho(e){return e.accept(Ui)?!0:(e.need(e.accept(Ri),"wrong type"),!1)}function et(e){if(e.accept(
qo))return tt;let t=e.head(Ni),r=e.at;return e.skip(t),e.data.subarray(r,e.at)}function ft(e){let t=et(e);return e.need(t.length===32,"a hash does not have 32 b\
ytes"),t}function Do(e){let t=ft(e);return e.need(t.some(Boolean),"a hash is zero and not left out"),t}var kt=(e,t=Uo)=>r=>{let n=[];for(let o=r.elements(t);o>0;o--)
n.push(e(r));return n};function Mo(e){for(let t=e.elements(Uo);t>0;t--)e.need(e.head(e.data[e.at]>>5===Lo?Lo:pr)<2**63,"a number is too large")}var qi=e=>!e||typeof e==
"object"&&"length"in e&&e.length===0;function yt(e,t={}){let r=Object.entries(e);return n=>{let o=n.at,s={},i=Number(n.head(Li));return r.forEach(([c,a],f)=>{i>
0&&n.accept(c==="format"?Ro:f)?(i--,s[c]=a(n),c in t&&n.need(!qi(s[c]),`${c} is empty and not left out`)):(c in t||n.need(!1,`${c} is missing`),s[c]=t[c])}),n.need(
i===0,n.data[n.at]===Ro?mr:"unknown key"),s.encoded=n.data.subarray(o,n.at),s}}var An=4096,ue=yt({version:vn(16),cluster:ft,era:fe,height:fe,previous:ft,time:fe,accepted:Mo,root:ft,values:fe,roster:ft,next:Do,last:Ho},{next:tt,last:!1}),On=e=>F(
"abad/block/v1",K(e.encoded)),In=({digest:e,skip:t})=>t.length===0?e:K(e,t),Tn=e=>K(Uint8Array.of(0),e),Qe=(e,t)=>K(Uint8Array.of(1),e,t),Co=e=>2**(31-Math.clz32(
e-1));function Sn(e){if(e.length===1)return Tn(e[0]);let t=Co(e.length);return Qe(Sn(e.slice(0,t)),Sn(e.slice(t)))}function _n(e,t,r,n){if(r===1)return n.length===
0?Tn(e):null;if(n.length===0)return null;let o=Co(r),s=n[n.length-1],i=n.slice(0,-1),c=t<o?_n(e,t,o,i):_n(e,t-o,r-o,i);return c&&(t<o?Qe(c,s):Qe(s,c))}var bt=BigInt(0),nt=BigInt(1),ve=BigInt(2),Zo=BigInt(3),Po=BigInt(4),Fo=BigInt(5),Hi=BigInt(7),Vo=BigInt(8),Di=BigInt(9),Ko=BigInt(16);function $(e,t){let r=e%t;
return r>=bt?r:t+r}function Lt(e,t,r){let n=e;for(;t-- >bt;)n*=n,n%=r;return n}function Go(e,t){if(e===bt)throw new Error("invert: expected non-zero number");if(t<=bt)throw new Error(
"invert: expected positive modulus, got "+t);let r=$(e,t),n=t,o=bt,s=nt,i=nt,c=bt;for(;r!==bt;){let f=n/r,l=n%r,d=o-i*f,u=s-c*f;n=r,r=l,o=i,s=c,i=d,c=u}if(n!==nt)
throw new Error("invert: does not exist");return $(o,t)}function gr(e,t,r){if(!e.eql(e.sqr(t),r))throw new Error("Cannot find square root")}function zo(e,t){let r=(e.
ORDER+nt)/Po,n=e.pow(t,r);return gr(e,n,t),n}function Mi(e,t){let r=(e.ORDER-Fo)/Vo,n=e.mul(t,ve),o=e.pow(n,r),s=e.mul(t,o),i=e.mul(e.mul(s,ve),o),c=e.mul(s,e.sub(
i,e.ONE));return gr(e,c,t),c}function Ci(e){let t=pt(e),r=jo(e),n=r(t,t.neg(t.ONE)),o=r(t,n),s=r(t,t.neg(n)),i=(e+Hi)/Ko;return(c,a)=>{let f=c.pow(a,i),l=c.mul(
f,n),d=c.mul(f,o),u=c.mul(f,s),h=c.eql(c.sqr(l),a),b=c.eql(c.sqr(d),a);f=c.cmov(f,l,h),l=c.cmov(u,d,b);let g=c.eql(c.sqr(l),a),y=c.cmov(f,l,g);return gr(c,y,a),
y}}function jo(e){if(e<Zo)throw new Error("sqrt is not defined for small field");let t=e-nt,r=0;for(;t%ve===bt;)t/=ve,r++;let n=ve,o=pt(e);for(;Je(o,n)===1;)if(n++>
1e3)throw new Error("Cannot find square root: probably non-prime P");if(r===1)return zo;let s=o.pow(n,t),i=(t+nt)/ve;return function(a,f){if(a.is0(f))return f;if(Je(
a,f)!==1)throw new Error("Cannot find square root");let l=r,d=a.mul(a.ONE,s),u=a.pow(f,t),h=a.pow(f,i);for(;!a.eql(u,a.ONE);){if(a.is0(u))return a.ZERO;let b=1,
g=a.sqr(u);for(;!a.eql(g,a.ONE);)if(b++,g=a.sqr(g),b===l)throw new Error("Cannot find square root");let y=nt<<BigInt(l-b-1),p=a.pow(d,y);l=b,d=a.sqr(p),u=a.mul(
u,d),h=a.mul(h,p)}return h}}function Gi(e){return e%Po===Zo?zo:e%Vo===Fo?Mi:e%Ko===Di?Ci(e):jo(e)}var Yt=(e,t)=>($(e,t)&nt)===nt,Zi=["create","isValid","is0","n\
eg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN","mulN","sqrN"];function Nn(e){let t={ORDER:"bigint",MASK:"bigint",BYTES:"number",BITS:"\
number"},r=Zi.reduce((n,o)=>(n[o]="function",n),t);return zt(e,r),e}function tn(e,t,r){if(r<bt)throw new Error("invalid exponent, negatives unsupported");if(r===
bt)return e.ONE;if(r===nt)return t;let n=e.ONE,o=t;for(;r>bt;)r&nt&&(n=e.mul(n,o)),o=e.sqr(o),r>>=nt;return n}function vt(e,t,r=!1){let n=new Array(t.length).fill(
r?e.ZERO:void 0),o=t.reduce((i,c,a)=>e.is0(c)?i:(n[a]=i,e.mul(i,c)),e.ONE),s=e.inv(o);return t.reduceRight((i,c,a)=>e.is0(c)?i:(n[a]=e.mul(i,n[a]),e.mul(i,c)),s),
n}function Je(e,t){let r=(e.ORDER-nt)/ve,n=e.pow(t,r),o=e.eql(n,e.ONE),s=e.eql(n,e.ZERO),i=e.eql(n,e.neg(e.ONE));if(!o&&!s&&!i)throw new Error("invalid Legendre s\
ymbol result");return o?1:s?0:-1}function yr(e,t){t!==void 0&&er(t);let r=t!==void 0?t:e.toString(2).length,n=Math.ceil(r/8);return{nBitLength:r,nByteLength:n}}function pt(e,t,r=!1,n={}){if(e<=
bt)throw new Error("invalid field: expected ORDER > 0, got "+e);let o,s,i=!1,c;if(typeof t=="object"&&t!=null){if(n.sqrt||r)throw new Error("cannot specify opts\
 in two arguments");let u=t;u.BITS&&(o=u.BITS),u.sqrt&&(s=u.sqrt),typeof u.isLE=="boolean"&&(r=u.isLE),typeof u.modFromBytes=="boolean"&&(i=u.modFromBytes),c=u.
allowedLengths}else typeof t=="number"&&(o=t),n.sqrt&&(s=n.sqrt);let{nBitLength:a,nByteLength:f}=yr(e,o);if(f>2048)throw new Error("invalid field: expected ORDE\
R of <= 2048 bytes");let l,d=Object.freeze({ORDER:e,isLE:r,BITS:a,BYTES:f,MASK:Tt(a),ZERO:bt,ONE:nt,allowedLengths:c,create:u=>$(u,e),isValid:u=>{if(typeof u!="\
bigint")throw new Error("invalid field element: expected bigint, got "+typeof u);return bt<=u&&u<e},is0:u=>u===bt,isValidNot0:u=>!d.is0(u)&&d.isValid(u),isOdd:u=>(u&
nt)===nt,neg:u=>$(-u,e),eql:(u,h)=>u===h,sqr:u=>$(u*u,e),add:(u,h)=>$(u+h,e),sub:(u,h)=>$(u-h,e),mul:(u,h)=>$(u*h,e),pow:(u,h)=>tn(d,u,h),div:(u,h)=>$(u*Go(h,e),
e),sqrN:u=>u*u,addN:(u,h)=>u+h,subN:(u,h)=>u-h,mulN:(u,h)=>u*h,inv:u=>Go(u,e),sqrt:s||(u=>(l||(l=Gi(e)),l(d,u))),toBytes:u=>r?lr(u,f):Q(u,f),fromBytes:(u,h=!0)=>{
if(c){if(!c.includes(u.length)||u.length>f)throw new Error("Field.fromBytes: expected "+c+" bytes, got "+u.length);let g=new Uint8Array(f);g.set(u,r?0:g.length-
u.length),u=g}if(u.length!==f)throw new Error("Field.fromBytes: expected "+f+" bytes, got "+u.length);let b=r?ht(u):at(u);if(i&&(b=$(b,e)),!h&&!d.isValid(b))throw new Error(
"invalid field element: outside of range 0..ORDER");return b},invertBatch:u=>vt(d,u),cmov:(u,h,b)=>b?h:u});return Object.freeze(d)}function Yo(e){if(typeof e!="bigint")throw new Error("field order must be bigint");let t=e.toString(2).length;return Math.ceil(t/8)}function kn(e){let t=Yo(e);return t+
Math.ceil(t/2)}function xr(e,t,r=!1){let n=e.length,o=Yo(t),s=kn(t);if(n<16||n<s||n>1024)throw new Error("expected "+s+"-1024 bytes of input, got "+n);let i=r?ht(
e):at(e),c=$(i,t-nt)+nt;return r?lr(c,o):Q(c,o)}var Re=BigInt(0),Se=BigInt(1);function en(e,t){let r=t.negate();return e?r:t}function St(e,t){let r=vt(e.Fp,t.map(n=>n.Z));return t.map((n,o)=>e.fromAffine(n.toAffine(
r[o])))}function Qo(e,t){if(!Number.isSafeInteger(e)||e<=0||e>t)throw new Error("invalid window size, expected [1.."+t+"], got W="+e)}function wr(e,t){Qo(e,t);let r=Math.
ceil(t/e)+1,n=2**(e-1),o=2**e,s=Tt(e),i=BigInt(e);return{windows:r,windowSize:n,mask:s,maxNumber:o,shiftBy:i}}function $o(e,t,r){let{windowSize:n,mask:o,maxNumber:s,
shiftBy:i}=r,c=Number(e&o),a=e>>i;c>n&&(c-=s,a+=Se);let f=t*n,l=f+Math.abs(c)-1,d=c===0,u=c<0,h=t%2!==0;return{nextN:a,offset:l,isZero:d,isNeg:u,isNegF:h,offsetF:f}}
function Fi(e,t){if(!Array.isArray(e))throw new Error("array expected");e.forEach((r,n)=>{if(!(r instanceof t))throw new Error("invalid point at index "+n)})}function Vi(e,t){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,n)=>{if(!t.isValid(r))throw new Error("invalid scalar at index "+n)})}var Br=new WeakMap,
Jo=new WeakMap;function Er(e){return Jo.get(e)||1}function Xo(e){if(e!==Re)throw new Error("invalid wNAF")}var Ue=class{constructor(t,r){this.BASE=t.BASE,this.ZERO=
t.ZERO,this.Fn=t.Fn,this.bits=r}_unsafeLadder(t,r,n=this.ZERO){let o=t;for(;r>Re;)r&Se&&(n=n.add(o)),o=o.double(),r>>=Se;return n}precomputeWindow(t,r){let{windows:n,
windowSize:o}=wr(r,this.bits),s=[],i=t,c=i;for(let a=0;a<n;a++){c=i,s.push(c);for(let f=1;f<o;f++)c=c.add(i),s.push(c);i=c.double()}return s}wNAF(t,r,n){if(!this.
Fn.isValid(n))throw new Error("invalid scalar");let o=this.ZERO,s=this.BASE,i=wr(t,this.bits);for(let c=0;c<i.windows;c++){let{nextN:a,offset:f,isZero:l,isNeg:d,
isNegF:u,offsetF:h}=$o(n,c,i);n=a,l?s=s.add(en(u,r[h])):o=o.add(en(d,r[f]))}return Xo(n),{p:o,f:s}}wNAFUnsafe(t,r,n,o=this.ZERO){let s=wr(t,this.bits);for(let i=0;i<
s.windows&&n!==Re;i++){let{nextN:c,offset:a,isZero:f,isNeg:l}=$o(n,i,s);if(n=c,!f){let d=r[a];o=o.add(l?d.negate():d)}}return Xo(n),o}getPrecomputes(t,r,n){let o=Br.
get(r);return o||(o=this.precomputeWindow(r,t),t!==1&&(typeof n=="function"&&(o=n(o)),Br.set(r,o))),o}cached(t,r,n){let o=Er(t);return this.wNAF(o,this.getPrecomputes(
o,t,n),r)}unsafe(t,r,n,o){let s=Er(t);return s===1?this._unsafeLadder(t,r,o):this.wNAFUnsafe(s,this.getPrecomputes(s,t,n),r,o)}createCache(t,r){Qo(r,this.bits),
Jo.set(t,r),Br.delete(t)}hasCache(t){return Er(t)!==1}};function ts(e,t,r,n){let o=t,s=e.ZERO,i=e.ZERO;for(;r>Re||n>Re;)r&Se&&(s=s.add(o)),n&Se&&(i=i.add(o)),o=
o.double(),r>>=Se,n>>=Se;return{p1:s,p2:i}}function qe(e,t,r,n){Fi(r,e),Vi(n,t);let o=r.length,s=n.length;if(o!==s)throw new Error("arrays of points and scalars\
 must have equal length");let i=e.ZERO,c=Kt(BigInt(o)),a=1;c>12?a=c-3:c>4?a=c-2:c>0&&(a=2);let f=Tt(a),l=new Array(Number(f)+1).fill(i),d=Math.floor((t.BITS-1)/
a)*a,u=i;for(let h=d;h>=0;h-=a){l.fill(i);for(let g=0;g<s;g++){let y=n[g],p=Number(y>>BigInt(h)&f);l[p]=l[p].add(r[g])}let b=i;for(let g=l.length-1,y=i;g>0;g--)
y=y.add(l[g]),b=b.add(y);if(u=u.add(b),h!==0)for(let g=0;g<a;g++)u=u.double()}return u}function Wo(e,t,r){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn == n");return Nn(t),t}else return pt(e,{isLE:r})}function Ln(e,t,r={},n){
if(n===void 0&&(n=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);for(let a of["p","n","h"]){let f=t[a];if(!(typeof f==
"bigint"&&f>Re))throw new Error(`CURVE.${a} must be positive bigint`)}let o=Wo(t.p,r.Fp,n),s=Wo(t.n,r.Fn,n),c=["Gx","Gy","a",e==="weierstrass"?"b":"d"];for(let a of c)
if(!o.isValid(t[a]))throw new Error(`CURVE.${a} must be valid field element of CURVE.Fp`);return t=Object.freeze(Object.assign({},t)),{CURVE:t,Fp:o,Fn:s}}var Ki=at;function le(e,t){if(nn(e),nn(t),e<0||e>=1<<8*t)throw new Error("invalid I2OSP input: "+e);let r=Array.from({length:t}).fill(0);for(let n=t-1;n>=0;n--)
r[n]=e&255,e>>>=8;return new Uint8Array(r)}function zi(e,t){let r=new Uint8Array(e.length);for(let n=0;n<e.length;n++)r[n]=e[n]^t[n];return r}function nn(e){if(!Number.
isSafeInteger(e))throw new Error("number expected")}function es(e){if(!Dt(e)&&typeof e!="string")throw new Error("DST must be Uint8Array or string");return typeof e==
"string"?Mt(e):e}function ji(e,t,r,n){W(e),nn(r),t=es(t),t.length>255&&(t=n(z(Mt("H2C-OVERSIZE-DST-"),t)));let{outputLen:o,blockLen:s}=n,i=Math.ceil(r/o);if(r>65535||
i>255)throw new Error("expand_message_xmd: invalid lenInBytes");let c=z(t,le(t.length,1)),a=le(0,s),f=le(r,2),l=new Array(i),d=n(z(a,e,f,le(0,1),c));l[0]=n(z(d,
le(1,1),c));for(let h=1;h<=i;h++){let b=[zi(d,l[h-1]),le(h+1,1),c];l[h]=n(z(...b))}return z(...l).slice(0,r)}function Yi(e,t,r,n,o){if(W(e),nn(r),t=es(t),t.length>
255){let s=Math.ceil(2*n/8);t=o.create({dkLen:s}).update(Mt("H2C-OVERSIZE-DST-")).update(t).digest()}if(r>65535||t.length>255)throw new Error("expand_message_xo\
f: invalid lenInBytes");return o.create({dkLen:r}).update(e).update(le(r,2)).update(t).update(le(t.length,1)).digest()}function vr(e,t,r){zt(r,{p:"bigint",m:"nu\
mber",k:"number",hash:"function"});let{p:n,k:o,m:s,hash:i,expand:c,DST:a}=r;if(!No(r.hash))throw new Error("expected valid hash");W(e),nn(t);let f=n.toString(2).
length,l=Math.ceil((f+o)/8),d=t*s*l,u;if(c==="xmd")u=ji(e,a,d,i);else if(c==="xof")u=Yi(e,a,d,o,i);else if(c==="_internal_pass")u=e;else throw new Error('expand\
 must be "xmd" or "xof"');let h=new Array(t);for(let b=0;b<t;b++){let g=new Array(s);for(let y=0;y<s;y++){let p=l*(y+b*s),w=u.subarray(p,p+l);g[y]=$(Ki(w),n)}h[b]=
g}return h}function Sr(e,t){let r=t.map(n=>Array.from(n).reverse());return(n,o)=>{let[s,i,c,a]=r.map(d=>d.reduce((u,h)=>e.add(e.mul(u,n),h))),[f,l]=vt(e,[i,a],!0);
return n=e.mul(s,f),o=e.mul(o,e.mul(c,l)),{x:n,y:o}}}var $i=Mt("HashToScalar-");function _r(e,t,r){if(typeof t!="function")throw new Error("mapToCurve() must be\
 defined");function n(s){return e.fromAffine(t(s))}function o(s){let i=s.clearCofactor();return i.equals(e.ZERO)?e.ZERO:(i.assertValidity(),i)}return{defaults:r,
hashToCurve(s,i){let c=Object.assign({},r,i),a=vr(s,2,c),f=n(a[0]),l=n(a[1]);return o(f.add(l))},encodeToCurve(s,i){let c=r.encodeDST?{DST:r.encodeDST}:{},a=Object.
assign({},r,c,i),f=vr(s,1,a),l=n(f[0]);return o(l)},mapToCurve(s){if(!Array.isArray(s))throw new Error("expected array of bigints");for(let i of s)if(typeof i!=
"bigint")throw new Error("expected array of bigints");return o(n(s))},hashToScalar(s,i){let c=e.Fn.ORDER,a=Object.assign({},r,{p:c,m:1,DST:$i},i);return vr(s,1,
a)[0][0]}}}var ns=(e,t)=>(e+(e>=0?t:-t)/$t)/t;function Xi(e,t,r){let[[n,o],[s,i]]=t,c=ns(i*e,r),a=ns(-o*e,r),f=e-c*n-a*s,l=-c*o-a*i,d=f<_e,u=l<_e;d&&(f=-f),u&&(l=-l);let h=Tt(
Math.ceil(Kt(r)/2))+mt;if(f<_e||f>=h||l<_e||l>=h)throw new Error("splitScalar (endomorphism): failed, k="+e);return{k1neg:d,k1:f,k2neg:u,k2:l}}var _e=BigInt(0),mt=BigInt(1),$t=BigInt(2),He=BigInt(3),Ar=BigInt(4);function rn(e,t){let{BYTES:r}=e,n;if(typeof t=="bigint")n=t;else{let o=X("private key",t);try{
n=e.fromBytes(o)}catch{throw new Error(`invalid private key: expected ui8a of size ${r}, got ${typeof t}`)}}if(!e.isValidNot0(n))throw new Error("invalid privat\
e key: out of range [1..N-1]");return n}function Wi(e,t={}){let r=Ln("weierstrass",e,t),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i,n:c}=s;zt(t,{},{allowInfinityPoint:"boolean",
clearCofactor:"function",isTorsionFree:"function",fromBytes:"function",toBytes:"function",endo:"object",wrapPrivateKey:"boolean"});let{endo:a}=t;if(a&&(!n.is0(s.
a)||typeof a.beta!="bigint"||!Array.isArray(a.basises)))throw new Error('invalid endo: expected "beta": bigint and "basises": array');let f=tc(n,o);function l(){
if(!n.isOdd)throw new Error("compression is not supported: Field does not have .isOdd()")}function d(N,x,v){let{x:k,y:D}=x.toAffine(),G=n.toBytes(k);if(Ee(v,"is\
Compressed"),v){l();let O=!n.isOdd(D);return z(Qi(O),G)}else return z(Uint8Array.of(4),G,n.toBytes(D))}function u(N){ie(N,void 0,"Point");let{publicKey:x,publicKeyUncompressed:v}=f,
k=N.length,D=N[0],G=N.subarray(1);if(k===x&&(D===2||D===3)){let O=n.fromBytes(G);if(!n.isValid(O))throw new Error("bad point: is not on curve, wrong x");let R=g(
O),q;try{q=n.sqrt(R)}catch(ot){let J=ot instanceof Error?": "+ot.message:"";throw new Error("bad point: is not on curve, sqrt error"+J)}l();let M=n.isOdd(q);return(D&
1)===1!==M&&(q=n.neg(q)),{x:O,y:q}}else if(k===v&&D===4){let O=n.BYTES,R=n.fromBytes(G.subarray(0,O)),q=n.fromBytes(G.subarray(O,O*2));if(!y(R,q))throw new Error(
"bad point: is not on curve");return{x:R,y:q}}else throw new Error(`bad point: got length ${k}, expected compressed=${x} or uncompressed=${v}`)}let h=t.toBytes||
d,b=t.fromBytes||u;function g(N){let x=n.sqr(N),v=n.mul(x,N);return n.add(n.add(v,n.mul(N,s.a)),s.b)}function y(N,x){let v=n.sqr(x),k=g(N);return n.eql(v,k)}if(!y(
s.Gx,s.Gy))throw new Error("bad curve params: generator point");let p=n.mul(n.pow(s.a,He),Ar),w=n.mul(n.sqr(s.b),BigInt(27));if(n.is0(n.add(p,w)))throw new Error(
"bad curve params: a or b");function m(N,x,v=!1){if(!n.isValid(x)||v&&n.is0(x))throw new Error(`bad point coordinate ${N}`);return x}function E(N){if(!(N instanceof
B))throw new Error("ProjectivePoint expected")}function S(N){if(!a||!a.basises)throw new Error("no endo");return Xi(N,a.basises,o.ORDER)}let I=ce((N,x)=>{let{X:v,
Y:k,Z:D}=N;if(n.eql(D,n.ONE))return{x:v,y:k};let G=N.is0();x==null&&(x=G?n.ONE:n.inv(D));let O=n.mul(v,x),R=n.mul(k,x),q=n.mul(D,x);if(G)return{x:n.ZERO,y:n.ZERO};
if(!n.eql(q,n.ONE))throw new Error("invZ was invalid");return{x:O,y:R}}),T=ce(N=>{if(N.is0()){if(t.allowInfinityPoint&&!n.is0(N.Y))return;throw new Error("bad p\
oint: ZERO")}let{x,y:v}=N.toAffine();if(!n.isValid(x)||!n.isValid(v))throw new Error("bad point: x or y not field elements");if(!y(x,v))throw new Error("bad poi\
nt: equation left != right");if(!N.isTorsionFree())throw new Error("bad point: not in prime-order subgroup");return!0});function L(N,x,v,k,D){return v=new B(n.mul(
v.X,N),v.Y,v.Z),x=en(k,x),v=en(D,v),x.add(v)}class B{constructor(x,v,k){this.X=m("x",x),this.Y=m("y",v,!0),this.Z=m("z",k),Object.freeze(this)}static CURVE(){return s}static fromAffine(x){
let{x:v,y:k}=x||{};if(!x||!n.isValid(v)||!n.isValid(k))throw new Error("invalid affine point");if(x instanceof B)throw new Error("projective point not allowed");
return n.is0(v)&&n.is0(k)?B.ZERO:new B(v,k,n.ONE)}static fromBytes(x){let v=B.fromAffine(b(ie(x,void 0,"point")));return v.assertValidity(),v}static fromHex(x){
return B.fromBytes(X("pointHex",x))}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(x=8,v=!0){return U.createCache(this,x),v||this.
multiply(He),this}assertValidity(){T(this)}hasEvenY(){let{y:x}=this.toAffine();if(!n.isOdd)throw new Error("Field doesn't support isOdd");return!n.isOdd(x)}equals(x){
E(x);let{X:v,Y:k,Z:D}=this,{X:G,Y:O,Z:R}=x,q=n.eql(n.mul(v,R),n.mul(G,D)),M=n.eql(n.mul(k,R),n.mul(O,D));return q&&M}negate(){return new B(this.X,n.neg(this.Y),
this.Z)}double(){let{a:x,b:v}=s,k=n.mul(v,He),{X:D,Y:G,Z:O}=this,R=n.ZERO,q=n.ZERO,M=n.ZERO,C=n.mul(D,D),ot=n.mul(G,G),J=n.mul(O,O),Y=n.mul(D,G);return Y=n.add(
Y,Y),M=n.mul(D,O),M=n.add(M,M),R=n.mul(x,M),q=n.mul(k,J),q=n.add(R,q),R=n.sub(ot,q),q=n.add(ot,q),q=n.mul(R,q),R=n.mul(Y,R),M=n.mul(k,M),J=n.mul(x,J),Y=n.sub(C,
J),Y=n.mul(x,Y),Y=n.add(Y,M),M=n.add(C,C),C=n.add(M,C),C=n.add(C,J),C=n.mul(C,Y),q=n.add(q,C),J=n.mul(G,O),J=n.add(J,J),C=n.mul(J,Y),R=n.sub(R,C),M=n.mul(J,ot),
M=n.add(M,M),M=n.add(M,M),new B(R,q,M)}add(x){E(x);let{X:v,Y:k,Z:D}=this,{X:G,Y:O,Z:R}=x,q=n.ZERO,M=n.ZERO,C=n.ZERO,ot=s.a,J=n.mul(s.b,He),Y=n.mul(v,G),Ot=n.mul(
k,O),It=n.mul(D,R),Ne=n.add(v,k),dt=n.add(G,O);Ne=n.mul(Ne,dt),dt=n.add(Y,Ot),Ne=n.sub(Ne,dt),dt=n.add(v,D);let Ht=n.add(G,R);return dt=n.mul(dt,Ht),Ht=n.add(Y,
It),dt=n.sub(dt,Ht),Ht=n.add(k,D),q=n.add(O,R),Ht=n.mul(Ht,q),q=n.add(Ot,It),Ht=n.sub(Ht,q),C=n.mul(ot,dt),q=n.mul(J,It),C=n.add(q,C),q=n.sub(Ot,C),C=n.add(Ot,C),
M=n.mul(q,C),Ot=n.add(Y,Y),Ot=n.add(Ot,Y),It=n.mul(ot,It),dt=n.mul(J,dt),Ot=n.add(Ot,It),It=n.sub(Y,It),It=n.mul(ot,It),dt=n.add(dt,It),Y=n.mul(Ot,dt),M=n.add(M,
Y),Y=n.mul(Ht,dt),q=n.mul(Ne,q),q=n.sub(q,Y),Y=n.mul(Ne,Ot),C=n.mul(Ht,C),C=n.add(C,Y),new B(q,M,C)}subtract(x){return this.add(x.negate())}is0(){return this.equals(
B.ZERO)}multiply(x){let{endo:v}=t;if(!o.isValidNot0(x))throw new Error("invalid scalar: out of range");let k,D,G=O=>U.cached(this,O,R=>St(B,R));if(v){let{k1neg:O,
k1:R,k2neg:q,k2:M}=S(x),{p:C,f:ot}=G(R),{p:J,f:Y}=G(M);D=ot.add(Y),k=L(v.beta,C,J,O,q)}else{let{p:O,f:R}=G(x);k=O,D=R}return St(B,[k,D])[0]}multiplyUnsafe(x){let{
endo:v}=t,k=this;if(!o.isValid(x))throw new Error("invalid scalar: out of range");if(x===_e||k.is0())return B.ZERO;if(x===mt)return k;if(U.hasCache(this))return this.
multiply(x);if(v){let{k1neg:D,k1:G,k2neg:O,k2:R}=S(x),{p1:q,p2:M}=ts(B,k,G,R);return L(v.beta,q,M,D,O)}else return U.unsafe(k,x)}multiplyAndAddUnsafe(x,v,k){let D=this.
multiplyUnsafe(v).add(x.multiplyUnsafe(k));return D.is0()?void 0:D}toAffine(x){return I(this,x)}isTorsionFree(){let{isTorsionFree:x}=t;return i===mt?!0:x?x(B,this):
U.unsafe(this,c).is0()}clearCofactor(){let{clearCofactor:x}=t;return i===mt?this:x?x(B,this):this.multiplyUnsafe(i)}isSmallOrder(){return this.multiplyUnsafe(i).
is0()}toBytes(x=!0){return Ee(x,"isCompressed"),this.assertValidity(),h(B,this,x)}toHex(x=!0){return j(this.toBytes(x))}toString(){return`<Point ${this.is0()?"Z\
ERO":this.toHex()}>`}get px(){return this.X}get py(){return this.X}get pz(){return this.Z}toRawBytes(x=!0){return this.toBytes(x)}_setWindowSize(x){this.precompute(
x)}static normalizeZ(x){return St(B,x)}static msm(x,v){return qe(B,o,x,v)}static fromPrivateKey(x){return B.BASE.multiply(rn(o,x))}}B.BASE=new B(s.Gx,s.Gy,n.ONE),
B.ZERO=new B(n.ZERO,n.ONE,n.ZERO),B.Fp=n,B.Fn=o;let A=o.BITS,U=new Ue(B,t.endo?Math.ceil(A/2):A);return B.BASE.precompute(8),B}function Qi(e){return Uint8Array.
of(e?2:3)}function Ji(e,t){let r=e.ORDER,n=_e;for(let b=r-mt;b%$t===_e;b/=$t)n+=mt;let o=n,s=$t<<o-mt-mt,i=s*$t,c=(r-mt)/i,a=(c-mt)/$t,f=i-mt,l=s,d=e.pow(t,c),u=e.
pow(t,(c+mt)/$t),h=(b,g)=>{let y=d,p=e.pow(g,f),w=e.sqr(p);w=e.mul(w,g);let m=e.mul(b,w);m=e.pow(m,a),m=e.mul(m,p),p=e.mul(m,g),w=e.mul(m,b);let E=e.mul(w,p);m=
e.pow(E,l);let S=e.eql(m,e.ONE);p=e.mul(w,u),m=e.mul(E,y),w=e.cmov(p,w,S),E=e.cmov(m,E,S);for(let I=o;I>mt;I--){let T=I-$t;T=$t<<T-mt;let L=e.pow(E,T),B=e.eql(L,
e.ONE);p=e.mul(w,y),y=e.mul(y,y),L=e.mul(E,y),w=e.cmov(p,w,B),E=e.cmov(L,E,B)}return{isValid:S,value:w}};if(e.ORDER%Ar===He){let b=(e.ORDER-He)/Ar,g=e.sqrt(e.neg(
t));h=(y,p)=>{let w=e.sqr(p),m=e.mul(y,p);w=e.mul(w,m);let E=e.pow(w,b);E=e.mul(E,m);let S=e.mul(E,g),I=e.mul(e.sqr(E),p),T=e.eql(I,y),L=e.cmov(S,E,T);return{isValid:T,
value:L}}}return h}function Or(e,t){Nn(e);let{A:r,B:n,Z:o}=t;if(!e.isValid(r)||!e.isValid(n)||!e.isValid(o))throw new Error("mapToCurveSimpleSWU: invalid opts");
let s=Ji(e,o);if(!e.isOdd)throw new Error("Field does not have .isOdd()");return i=>{let c,a,f,l,d,u,h,b;c=e.sqr(i),c=e.mul(c,o),a=e.sqr(c),a=e.add(a,c),f=e.add(
a,e.ONE),f=e.mul(f,n),l=e.cmov(o,e.neg(a),!e.eql(a,e.ZERO)),l=e.mul(l,r),a=e.sqr(f),u=e.sqr(l),d=e.mul(u,r),a=e.add(a,d),a=e.mul(a,f),u=e.mul(u,l),d=e.mul(u,n),
a=e.add(a,d),h=e.mul(c,f);let{isValid:g,value:y}=s(a,u);b=e.mul(c,i),b=e.mul(b,y),h=e.cmov(h,f,g),b=e.cmov(b,y,g);let p=e.isOdd(i)===e.isOdd(b);b=e.cmov(e.neg(b),
b,p);let w=vt(e,[l],!0)[0];return h=e.mul(h,w),{x:h,y:b}}}function tc(e,t){return{secretKey:t.BYTES,publicKey:1+e.BYTES,publicKeyUncompressed:1+2*e.BYTES,publicKeyHasPrefix:!0,
signature:2*t.BYTES}}function Ir(e){let{CURVE:t,curveOpts:r}=ec(e),n=Wi(t,r);return rc(e,n)}function ec(e){let t={a:e.a,b:e.b,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=e.allowedPrivateKeyLengths?
Array.from(new Set(e.allowedPrivateKeyLengths.map(i=>Math.ceil(i/2)))):void 0,o=pt(t.n,{BITS:e.nBitLength,allowedLengths:n,modFromBytes:e.wrapPrivateKey}),s={Fp:r,
Fn:o,allowInfinityPoint:e.allowInfinityPoint,endo:e.endo,isTorsionFree:e.isTorsionFree,clearCofactor:e.clearCofactor,fromBytes:e.fromBytes,toBytes:e.toBytes};return{
CURVE:t,curveOpts:s}}function nc(e,t,r){function n(o){let s=e.sqr(o),i=e.mul(s,o);return e.add(e.add(i,e.mul(o,t)),r)}return n}function rc(e,t){let{Fp:r,Fn:n}=t;function o(i){return hr(
i,mt,n.ORDER)}let s=nc(r,e.a,e.b);return Object.assign({},{CURVE:e,Point:t,ProjectivePoint:t,normPrivateKeyToScalar:i=>rn(n,i),weierstrassEquation:s,isWithinCurveOrder:o})}var oc=BigInt(0),Rn=BigInt(1),rs=BigInt(2),De=BigInt(3);function sc(e){let t=[];for(;e>Rn;e>>=Rn)(e&Rn)===oc?t.unshift(0):(e&De)===De?(t.unshift(-1),e+=Rn):t.unshift(
1);return t}function Tr(e){if(!Array.isArray(e)||e.length===0)throw new Error("expected non-empty array")}function ic(e,t,r,n){let{Fp2:o,Fp12:s}=e,{twistType:i,
ateLoopSize:c,xNegative:a,postPrecompute:f}=n,l;if(i==="multiplicative")l=(m,E,S,I,T,L)=>s.mul014(I,m,o.mul(E,T),o.mul(S,L));else if(i==="divisive")l=(m,E,S,I,T,L)=>s.
mul034(I,o.mul(S,L),o.mul(E,T),m);else throw new Error("bls: unknown twist type");let d=o.div(o.ONE,o.mul(o.ONE,rs));function u(m,E,S,I){let T=o.sqr(S),L=o.sqr(
I),B=o.mulByB(o.mul(L,De)),A=o.mul(B,De),U=o.sub(o.sub(o.sqr(o.add(S,I)),L),T),N=o.sub(B,T),x=o.mul(o.sqr(E),De),v=o.neg(U);return m.push([N,x,v]),E=o.mul(o.mul(
o.mul(o.sub(T,A),E),S),d),S=o.sub(o.sqr(o.mul(o.add(T,A),d)),o.mul(o.sqr(B),De)),I=o.mul(T,U),{Rx:E,Ry:S,Rz:I}}function h(m,E,S,I,T,L){let B=o.sub(S,o.mul(L,I)),
A=o.sub(E,o.mul(T,I)),U=o.sub(o.mul(B,T),o.mul(A,L)),N=o.neg(B),x=A;m.push([U,N,x]);let v=o.sqr(A),k=o.mul(v,A),D=o.mul(v,E),G=o.add(o.sub(k,o.mul(D,rs)),o.mul(
o.sqr(B),I));return E=o.mul(A,G),S=o.sub(o.mul(o.sub(D,G),B),o.mul(k,S)),I=o.mul(I,k),{Rx:E,Ry:S,Rz:I}}let b=sc(c),g=ce(m=>{let E=m,{x:S,y:I}=E.toAffine(),T=S,L=I,
B=o.neg(I),A=T,U=L,N=o.ONE,x=[];for(let v of b){let k=[];({Rx:A,Ry:U,Rz:N}=u(k,A,U,N)),v&&({Rx:A,Ry:U,Rz:N}=h(k,A,U,N,T,v===-1?B:L)),x.push(k)}if(f){let v=x[x.length-
1];f(A,U,N,T,L,h.bind(null,v))}return x});function y(m,E=!1){let S=s.ONE;if(m.length){let I=m[0][0].length;for(let T=0;T<I;T++){S=s.sqr(S);for(let[L,B,A]of m)for(let[
U,N,x]of L[T])S=l(U,N,x,S,B,A)}}return a&&(S=s.conjugate(S)),E?s.finalExponentiate(S):S}function p(m,E=!0){let S=[];St(t,m.map(({g1:I})=>I)),St(r,m.map(({g2:I})=>I));
for(let{g1:I,g2:T}of m){if(I.is0()||T.is0())throw new Error("pairing is not available for ZERO point");I.assertValidity(),T.assertValidity();let L=I.toAffine();
S.push([g(T),L.x,L.y])}return y(S,E)}function w(m,E,S=!0){return p([{g1:m,g2:E}],S)}return{Fp12:s,millerLoopBatch:y,pairing:w,pairingBatch:p,calcPairingPrecomputes:g}}
function os(e,t,r,n,o){let{Fp12:s,pairingBatch:i}=e;function c(d){return d instanceof t.Point?d:t.Point.fromHex(d)}function a(d){return d instanceof r.Point?d:r.
Point.fromHex(d)}function f(d){if(!(d instanceof r.Point))throw new Error(`expected valid message hashed to ${o?"G1":"G2"} curve`);return d}let l=o?(d,u)=>({g1:u,
g2:d}):(d,u)=>({g1:d,g2:u});return{getPublicKey(d){let u=rn(t.Point.Fn,d);return t.Point.BASE.multiply(u)},sign(d,u,h){if(h!=null)throw new Error("sign() expect\
s 2 arguments");let b=rn(t.Point.Fn,u);return f(d).assertValidity(),d.multiply(b)},verify(d,u,h,b){if(b!=null)throw new Error("verify() expects 3 arguments");d=
a(d),h=c(h);let g=h.negate(),y=t.Point.BASE,p=f(u),w=d,m=i([l(g,p),l(y,w)]);return s.eql(m,s.ONE)},verifyBatch(d,u,h){if(Tr(u),h.length!==u.length)throw new Error(
"amount of public keys and messages should be equal");let b=a(d),g=u,y=h.map(c),p=new Map;for(let E=0;E<y.length;E++){let S=y[E],I=g[E],T=p.get(I);T===void 0&&(T=
[],p.set(I,T)),T.push(S)}let w=[],m=t.Point.BASE;try{for(let[E,S]of p){let I=S.reduce((T,L)=>T.add(L));w.push(l(I,E))}return w.push(l(m.negate(),b)),s.eql(i(w),
s.ONE)}catch{return!1}},aggregatePublicKeys(d){Tr(d),d=d.map(h=>c(h));let u=d.reduce((h,b)=>h.add(b),t.Point.ZERO);return u.assertValidity(),u},aggregateSignatures(d){
Tr(d),d=d.map(h=>a(h));let u=d.reduce((h,b)=>h.add(b),r.Point.ZERO);return u.assertValidity(),u},hash(d,u){W(d);let h=u?{DST:u}:void 0;return r.hashToCurve(d,h)},
Signature:n}}function ss(e){let{Fp:t,Fr:r,Fp2:n,Fp6:o,Fp12:s}=e.fields,i=Ir(e.G1),c=Object.assign(i,_r(i.Point,e.G1.mapToCurve,{...e.htfDefaults,...e.G1.htfDefaults})),
a=Ir(e.G2),f=Object.assign(a,_r(a.Point,e.G2.mapToCurve,{...e.htfDefaults,...e.G2.htfDefaults})),l=ic(e.fields,c.Point,f.Point,{...e.params,postPrecompute:e.postPrecompute}),
{millerLoopBatch:d,pairing:u,pairingBatch:h,calcPairingPrecomputes:b}=l,g=os(l,c,f,e.G2.Signature,!1),y=os(l,f,c,e.G1.ShortSignature,!0),p=e.randomBytes||ne,w=()=>{
let O=kn(r.ORDER);return xr(p(O),r.ORDER)},m={randomSecretKey:w,randomPrivateKey:w,calcPairingPrecomputes:b},{ShortSignature:E}=e.G1,{Signature:S}=e.G2;function I(O,R){
return O instanceof c.Point?O:y.hash(X("point",O),R?.DST)}function T(O,R){return O instanceof f.Point?O:g.hash(X("point",O),R?.DST)}function L(O){return g.getPublicKey(
O).toBytes(!0)}function B(O){return y.getPublicKey(O).toBytes(!0)}function A(O,R,q){let M=T(O,q),C=g.sign(M,R);return O instanceof f.Point?C:S.toBytes(C)}function U(O,R,q){
let M=I(O,q),C=y.sign(M,R);return O instanceof c.Point?C:E.toBytes(C)}function N(O,R,q,M){let C=T(R,M);return g.verify(O,C,q)}function x(O,R,q,M){let C=I(R,M);return y.
verify(O,C,q)}function v(O){let R=g.aggregatePublicKeys(O);return O[0]instanceof c.Point?R:R.toBytes(!0)}function k(O){let R=g.aggregateSignatures(O);return O[0]instanceof
f.Point?R:S.toBytes(R)}function D(O){let R=y.aggregateSignatures(O);return O[0]instanceof c.Point?R:E.toBytes(R)}function G(O,R,q,M){let C=R.map(ot=>T(ot,M));return g.
verifyBatch(O,C,q)}return c.Point.BASE.precompute(4),{longSignatures:g,shortSignatures:y,millerLoopBatch:d,pairing:u,pairingBatch:h,verifyBatch:G,fields:{Fr:r,Fp:t,
Fp2:n,Fp6:o,Fp12:s},params:{ateLoopSize:e.params.ateLoopSize,twistType:e.params.twistType,r:e.params.r,G1b:e.G1.b,G2b:e.G2.b},utils:m,getPublicKey:L,getPublicKeyForShortSignatures:B,
sign:A,signShortSignature:U,verify:N,verifyShortSignature:x,aggregatePublicKeys:v,aggregateSignatures:k,aggregateShortSignatures:D,G1:c,G2:f,Signature:S,ShortSignature:E}}var is=BigInt(0),Xt=BigInt(1),gt=BigInt(2),cs=BigInt(3);function Rr(e,t,r,n,o=1,s){let i=BigInt(s===void 0?n:s),c=r**BigInt(n),a=[];for(let f=0;f<o;f++){let l=BigInt(
f+1),d=[];for(let u=0,h=Xt;u<n;u++){let b=(l*h-l)/i%c;d.push(e.pow(t,b)),h*=r}a.push(d)}return a}function fs(e,t,r){let n=t.pow(r,(e.ORDER-Xt)/cs),o=t.pow(r,(e.
ORDER-Xt)/gt);function s(u,h){let b=t.mul(t.frobeniusMap(u,1),n),g=t.mul(t.frobeniusMap(h,1),o);return[b,g]}let i=t.pow(r,(e.ORDER**gt-Xt)/cs),c=t.pow(r,(e.ORDER**
gt-Xt)/gt);if(!t.eql(c,t.neg(t.ONE)))throw new Error("psiFrobenius: PSI2_Y!==-1");function a(u,h){return[t.mul(u,i),t.neg(h)]}let f=u=>(h,b)=>{let g=b.toAffine(),
y=u(g.x,g.y);return h.fromAffine({x:y[0],y:y[1]})},l=f(s),d=f(a);return{psi:s,psi2:a,G2psi:l,G2psi2:d,PSI_X:n,PSI_Y:o,PSI2_X:i,PSI2_Y:c}}var as=(e,t)=>{if(t.length!==
2)throw new Error("invalid tuple");let r=t.map(n=>e.create(n));return{c0:r[0],c1:r[1]}},Nr=class{constructor(t,r={}){this.MASK=Xt;let n=t.ORDER,o=n*n;this.Fp=t,
this.ORDER=o,this.BITS=Kt(o),this.BYTES=Math.ceil(Kt(o)/8),this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,c1:t.ZERO},this.Fp_NONRESIDUE=t.create(
r.NONRESIDUE||BigInt(-1)),this.Fp_div2=t.div(t.ONE,gt),this.NONRESIDUE=as(t,r.FP2_NONRESIDUE),this.FROBENIUS_COEFFICIENTS=Rr(t,this.Fp_NONRESIDUE,t.ORDER,2)[0],
this.mulByB=r.Fp2mulByB,Object.seal(this)}fromBigTuple(t){return as(this.Fp,t)}create(t){return t}isValid({c0:t,c1:r}){function n(o,s){return typeof o=="bigint"&&
is<=o&&o<s}return n(t,this.ORDER)&&n(r,this.ORDER)}is0({c0:t,c1:r}){return this.Fp.is0(t)&&this.Fp.is0(r)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}eql({
c0:t,c1:r},{c0:n,c1:o}){return this.Fp.eql(t,n)&&this.Fp.eql(r,o)}neg({c0:t,c1:r}){return{c0:this.Fp.neg(t),c1:this.Fp.neg(r)}}pow(t,r){return tn(this,t,r)}invertBatch(t){
return vt(this,t)}add(t,r){let{c0:n,c1:o}=t,{c0:s,c1:i}=r;return{c0:this.Fp.add(n,s),c1:this.Fp.add(o,i)}}sub({c0:t,c1:r},{c0:n,c1:o}){return{c0:this.Fp.sub(t,n),
c1:this.Fp.sub(r,o)}}mul({c0:t,c1:r},n){let{Fp:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,c=o.mul(t,s),a=o.mul(r,i),f=o.
sub(c,a),l=o.sub(o.mul(o.add(t,r),o.add(s,i)),o.add(c,a));return{c0:f,c1:l}}sqr({c0:t,c1:r}){let{Fp:n}=this,o=n.add(t,r),s=n.sub(t,r),i=n.add(t,t);return{c0:n.mul(
o,s),c1:n.mul(i,r)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}div(t,r){let{Fp:n}=this;
return this.mul(t,typeof r=="bigint"?n.inv(n.create(r)):this.inv(r))}inv({c0:t,c1:r}){let{Fp:n}=this,o=n.inv(n.create(t*t+r*r));return{c0:n.mul(o,n.create(t)),c1:n.
mul(o,n.create(-r))}}sqrt(t){let{Fp:r}=this,n=this,{c0:o,c1:s}=t;if(r.is0(s))return Je(r,o)===1?n.create({c0:r.sqrt(o),c1:r.ZERO}):n.create({c0:r.ZERO,c1:r.sqrt(
r.div(o,this.Fp_NONRESIDUE))});let i=r.sqrt(r.sub(r.sqr(o),r.mul(r.sqr(s),this.Fp_NONRESIDUE))),c=r.mul(r.add(i,o),this.Fp_div2);Je(r,c)===-1&&(c=r.sub(c,i));let f=r.
sqrt(c),l=n.create({c0:f,c1:r.div(r.mul(s,this.Fp_div2),f)});if(!n.eql(n.sqr(l),t))throw new Error("Cannot find square root");let d=l,u=n.neg(d),{re:h,im:b}=n.reim(
d),{re:g,im:y}=n.reim(u);return b>y||b===y&&h>g?d:u}isOdd(t){let{re:r,im:n}=this.reim(t),o=r%gt,s=r===is,i=n%gt;return BigInt(o||s&&i)==Xt}fromBytes(t){let{Fp:r}=this;
if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(r.BYTES))}}toBytes({
c0:t,c1:r}){return z(this.Fp.toBytes(t),this.Fp.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){return{c0:this.Fp.cmov(t,n,s),c1:this.Fp.cmov(r,o,s)}}reim({c0:t,c1:r}){
return{re:t,im:r}}Fp4Square(t,r){let n=this,o=n.sqr(t),s=n.sqr(r);return{first:n.add(n.mulByNonresidue(s),o),second:n.sub(n.sub(n.sqr(n.add(t,r)),o),s)}}mulByNonresidue({
c0:t,c1:r}){return this.mul({c0:t,c1:r},this.NONRESIDUE)}frobeniusMap({c0:t,c1:r},n){return{c0:t,c1:this.Fp.mul(r,this.FROBENIUS_COEFFICIENTS[n%2])}}},kr=class{constructor(t){
this.MASK=Xt,this.Fp2=t,this.ORDER=t.ORDER,this.BITS=3*t.BITS,this.BYTES=3*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO,c2:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO,c2:t.ZERO};let{Fp:r}=t,n=Rr(t,t.NONRESIDUE,r.ORDER,6,2,3);this.FROBENIUS_COEFFICIENTS_1=n[0],this.FROBENIUS_COEFFICIENTS_2=n[1],Object.seal(this)}add({
c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{c0:c.add(t,o),c1:c.add(r,s),c2:c.add(n,i)}}sub({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return{
c0:c.sub(t,o),c1:c.sub(r,s),c2:c.sub(n,i)}}mul({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;if(typeof o=="bigint")return{c0:s.mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)};let{c0:i,
c1:c,c2:a}=o,f=s.mul(t,i),l=s.mul(r,c),d=s.mul(n,a);return{c0:s.add(f,s.mulByNonresidue(s.sub(s.mul(s.add(r,n),s.add(c,a)),s.add(l,d)))),c1:s.add(s.sub(s.mul(s.
add(t,r),s.add(i,c)),s.add(f,l)),s.mulByNonresidue(d)),c2:s.sub(s.add(l,s.mul(s.add(t,n),s.add(i,a))),s.add(f,d))}}sqr({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sqr(
t),i=o.mul(o.mul(t,r),gt),c=o.mul(o.mul(r,n),gt),a=o.sqr(n);return{c0:o.add(o.mulByNonresidue(c),s),c1:o.add(o.mulByNonresidue(a),i),c2:o.sub(o.sub(o.add(o.add(
i,o.sqr(o.add(o.sub(t,r),n))),c),s),a)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}create(t){
return t}isValid({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.isValid(t)&&o.isValid(r)&&o.isValid(n)}is0({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return o.is0(t)&&o.is0(
r)&&o.is0(n)}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}neg({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.neg(t),c1:o.neg(r),c2:o.neg(n)}}eql({c0:t,c1:r,
c2:n},{c0:o,c1:s,c2:i}){let{Fp2:c}=this;return c.eql(t,o)&&c.eql(r,s)&&c.eql(n,i)}sqrt(t){return ke()}div(t,r){let{Fp2:n}=this,{Fp:o}=n;return this.mul(t,typeof r==
"bigint"?o.inv(o.create(r)):this.inv(r))}pow(t,r){return tn(this,t,r)}invertBatch(t){return vt(this,t)}inv({c0:t,c1:r,c2:n}){let{Fp2:o}=this,s=o.sub(o.sqr(t),o.
mulByNonresidue(o.mul(n,r))),i=o.sub(o.mulByNonresidue(o.sqr(n)),o.mul(t,r)),c=o.sub(o.sqr(r),o.mul(t,n)),a=o.inv(o.add(o.mulByNonresidue(o.add(o.mul(n,i),o.mul(
r,c))),o.mul(t,s)));return{c0:o.mul(a,s),c1:o.mul(a,i),c2:o.mul(a,c)}}fromBytes(t){let{Fp2:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid l\
ength="+t.length);let n=r.BYTES;return{c0:r.fromBytes(t.subarray(0,n)),c1:r.fromBytes(t.subarray(n,n*2)),c2:r.fromBytes(t.subarray(2*n))}}toBytes({c0:t,c1:r,c2:n}){
let{Fp2:o}=this;return z(o.toBytes(t),o.toBytes(r),o.toBytes(n))}cmov({c0:t,c1:r,c2:n},{c0:o,c1:s,c2:i},c){let{Fp2:a}=this;return{c0:a.cmov(t,o,c),c1:a.cmov(r,s,
c),c2:a.cmov(n,i,c)}}fromBigSix(t){let{Fp2:r}=this;if(!Array.isArray(t)||t.length!==6)throw new Error("invalid Fp6 usage");return{c0:r.fromBigTuple(t.slice(0,2)),
c1:r.fromBigTuple(t.slice(2,4)),c2:r.fromBigTuple(t.slice(4,6))}}frobeniusMap({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.frobeniusMap(t,o),c1:s.mul(s.frobeniusMap(
r,o),this.FROBENIUS_COEFFICIENTS_1[o%6]),c2:s.mul(s.frobeniusMap(n,o),this.FROBENIUS_COEFFICIENTS_2[o%6])}}mulByFp2({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;return{c0:s.
mul(t,o),c1:s.mul(r,o),c2:s.mul(n,o)}}mulByNonresidue({c0:t,c1:r,c2:n}){let{Fp2:o}=this;return{c0:o.mulByNonresidue(n),c1:t,c2:r}}mul1({c0:t,c1:r,c2:n},o){let{Fp2:s}=this;
return{c0:s.mulByNonresidue(s.mul(n,o)),c1:s.mul(t,o),c2:s.mul(r,o)}}mul01({c0:t,c1:r,c2:n},o,s){let{Fp2:i}=this,c=i.mul(t,o),a=i.mul(r,s);return{c0:i.add(i.mulByNonresidue(
i.sub(i.mul(i.add(r,n),s),a)),c),c1:i.sub(i.sub(i.mul(i.add(o,s),i.add(t,r)),c),a),c2:i.add(i.sub(i.mul(i.add(t,n),o),c),a)}}},Lr=class{constructor(t,r){this.MASK=
Xt;let{Fp2:n}=t,{Fp:o}=n;this.Fp6=t,this.ORDER=n.ORDER,this.BITS=2*t.BITS,this.BYTES=2*t.BYTES,this.isLE=t.isLE,this.ZERO={c0:t.ZERO,c1:t.ZERO},this.ONE={c0:t.ONE,
c1:t.ZERO},this.FROBENIUS_COEFFICIENTS=Rr(n,n.NONRESIDUE,o.ORDER,12,1,6)[0],this.X_LEN=r.X_LEN,this.finalExponentiate=r.Fp12finalExponentiate}create(t){return t}isValid({
c0:t,c1:r}){let{Fp6:n}=this;return n.isValid(t)&&n.isValid(r)}is0({c0:t,c1:r}){let{Fp6:n}=this;return n.is0(t)&&n.is0(r)}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}neg({c0:t,c1:r}){let{Fp6:n}=this;return{c0:n.neg(t),c1:n.neg(r)}}eql({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return s.eql(t,n)&&s.eql(r,o)}sqrt(t){ke()}inv({
c0:t,c1:r}){let{Fp6:n}=this,o=n.inv(n.sub(n.sqr(t),n.mulByNonresidue(n.sqr(r))));return{c0:n.mul(t,o),c1:n.neg(n.mul(r,o))}}div(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
Fp:s}=o;return this.mul(t,typeof r=="bigint"?s.inv(s.create(r)):this.inv(r))}pow(t,r){return tn(this,t,r)}invertBatch(t){return vt(this,t)}add({c0:t,c1:r},{c0:n,
c1:o}){let{Fp6:s}=this;return{c0:s.add(t,n),c1:s.add(r,o)}}sub({c0:t,c1:r},{c0:n,c1:o}){let{Fp6:s}=this;return{c0:s.sub(t,n),c1:s.sub(r,o)}}mul({c0:t,c1:r},n){let{
Fp6:o}=this;if(typeof n=="bigint")return{c0:o.mul(t,n),c1:o.mul(r,n)};let{c0:s,c1:i}=n,c=o.mul(t,s),a=o.mul(r,i);return{c0:o.add(c,o.mulByNonresidue(a)),c1:o.sub(
o.mul(o.add(t,r),o.add(s,i)),o.add(c,a))}}sqr({c0:t,c1:r}){let{Fp6:n}=this,o=n.mul(t,r);return{c0:n.sub(n.sub(n.mul(n.add(n.mulByNonresidue(r),t),n.add(t,r)),o),
n.mulByNonresidue(o)),c1:n.add(o,o)}}addN(t,r){return this.add(t,r)}subN(t,r){return this.sub(t,r)}mulN(t,r){return this.mul(t,r)}sqrN(t){return this.sqr(t)}fromBytes(t){
let{Fp6:r}=this;if(t.length!==this.BYTES)throw new Error("fromBytes invalid length="+t.length);return{c0:r.fromBytes(t.subarray(0,r.BYTES)),c1:r.fromBytes(t.subarray(
r.BYTES))}}toBytes({c0:t,c1:r}){let{Fp6:n}=this;return z(n.toBytes(t),n.toBytes(r))}cmov({c0:t,c1:r},{c0:n,c1:o},s){let{Fp6:i}=this;return{c0:i.cmov(t,n,s),c1:i.
cmov(r,o,s)}}fromBigTwelve(t){let{Fp6:r}=this;return{c0:r.fromBigSix(t.slice(0,6)),c1:r.fromBigSix(t.slice(6,12))}}frobeniusMap(t,r){let{Fp6:n}=this,{Fp2:o}=n,{
c0:s,c1:i,c2:c}=n.frobeniusMap(t.c1,r),a=this.FROBENIUS_COEFFICIENTS[r%12];return{c0:n.frobeniusMap(t.c0,r),c1:n.create({c0:o.mul(s,a),c1:o.mul(i,a),c2:o.mul(c,
a)})}}mulByFp2({c0:t,c1:r},n){let{Fp6:o}=this;return{c0:o.mulByFp2(t,n),c1:o.mulByFp2(r,n)}}conjugate({c0:t,c1:r}){return{c0:t,c1:this.Fp6.neg(r)}}mul014({c0:t,
c1:r},n,o,s){let{Fp6:i}=this,{Fp2:c}=i,a=i.mul01(t,n,o),f=i.mul1(r,s);return{c0:i.add(i.mulByNonresidue(f),a),c1:i.sub(i.sub(i.mul01(i.add(r,t),n,c.add(o,s)),a),
f)}}mul034({c0:t,c1:r},n,o,s){let{Fp6:i}=this,{Fp2:c}=i,a=i.create({c0:c.mul(t.c0,n),c1:c.mul(t.c1,n),c2:c.mul(t.c2,n)}),f=i.mul01(r,o,s),l=i.mul01(i.add(t,r),c.
add(n,o),s);return{c0:i.add(i.mulByNonresidue(f),a),c1:i.sub(l,i.add(a,f))}}_cyclotomicSquare({c0:t,c1:r}){let{Fp6:n}=this,{Fp2:o}=n,{c0:s,c1:i,c2:c}=t,{c0:a,c1:f,
c2:l}=r,{first:d,second:u}=o.Fp4Square(s,f),{first:h,second:b}=o.Fp4Square(a,c),{first:g,second:y}=o.Fp4Square(i,l),p=o.mulByNonresidue(y);return{c0:n.create({c0:o.
add(o.mul(o.sub(d,s),gt),d),c1:o.add(o.mul(o.sub(h,i),gt),h),c2:o.add(o.mul(o.sub(g,c),gt),g)}),c1:n.create({c0:o.add(o.mul(o.add(p,a),gt),p),c1:o.add(o.mul(o.add(
u,f),gt),u),c2:o.add(o.mul(o.add(b,l),gt),b)})}}_cyclotomicExp(t,r){let n=this.ONE;for(let o=this.X_LEN-1;o>=0;o--)n=this._cyclotomicSquare(n),To(r,o)&&(n=this.
mul(n,t));return n}};function us(e){let t=pt(e.ORDER),r=new Nr(t,e),n=new kr(r),o=new Lr(n,e);return{Fp:t,Fp2:r,Fp6:n,Fp12:o}}var ut=BigInt(0),Un=BigInt(1),_t=BigInt(2),qn=BigInt(3),on=BigInt(4),de=BigInt("0xd201000000010000"),cc=Kt(de),Ae={p:BigInt("0x1a0111ea397fe69a4b1ba7b6434bacd76\
4774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"),n:BigInt("0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001"),h:BigInt("0x396\
c8c005555e1568c00aaab0000aaab"),a:ut,b:on,Gx:BigInt("0x17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb"),Gy:BigInt(
"0x08b3f481e3aaa0f1a09e30ed741d8ae4fcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1")},ac=pt(Ae.n,{modFromBytes:!0,isLE:!0}),{Fp:H,Fp2:Z,Fp6:fc,
Fp12:V}=us({ORDER:Ae.p,X_LEN:cc,FP2_NONRESIDUE:[Un,Un],Fp2mulByB:({c0:e,c1:t})=>{let r=H.mul(e,on),n=H.mul(t,on);return{c0:H.sub(r,n),c1:H.add(r,n)}},Fp12finalExponentiate:e=>{
let t=de,r=V.div(V.frobeniusMap(e,6),e),n=V.mul(V.frobeniusMap(r,2),r),o=V.conjugate(V._cyclotomicExp(n,t)),s=V.mul(V.conjugate(V._cyclotomicSquare(n)),o),i=V.conjugate(
V._cyclotomicExp(s,t)),c=V.conjugate(V._cyclotomicExp(i,t)),a=V.mul(V.conjugate(V._cyclotomicExp(c,t)),V._cyclotomicSquare(o)),f=V.conjugate(V._cyclotomicExp(a,
t)),l=V.frobeniusMap(V.mul(o,c),2),d=V.frobeniusMap(V.mul(i,n),3),u=V.frobeniusMap(V.mul(a,V.conjugate(n)),1),h=V.mul(V.mul(f,V.conjugate(s)),n);return V.mul(V.
mul(V.mul(l,d),u),h)}}),{G2psi:ls,G2psi2:uc}=fs(H,Z,Z.div(Z.ONE,Z.NONRESIDUE)),Ur=Object.freeze({DST:"BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",encodeDST:"BL\
S_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_",p:H.ORDER,m:2,k:128,expand:"xmd",hash:Xe}),Dr={p:Z.ORDER,n:Ae.n,h:BigInt("0x5d543a95414e7f1091d50792876a202cd91de4547\
085abaa68a205b2e5a7ddfa628f1cb4d9e82ef21537e293a6691ae1616ec6e786f0c70cf1c38e31c7238e5"),a:Z.ZERO,b:Z.fromBigTuple([on,on]),Gx:Z.fromBigTuple([BigInt("0x024aa2b\
2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),BigInt("0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc\
7f5049334cf11213945d57e5ac7d055d042b7e")]),Gy:Z.fromBigTuple([BigInt("0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e1935486\
08b82801"),BigInt("0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")])},Hn=sn(H.toBytes(ut),{infinity:!0,compressed:!0});
function Dn(e){e=e.slice();let t=e[0]&224,r=!!(t>>7&1),n=!!(t>>6&1),o=!!(t>>5&1);return e[0]&=31,{compressed:r,infinity:n,sort:o,value:e}}function sn(e,t){if(e[0]&
224)throw new Error("setMask: non-empty mask");return t.compressed&&(e[0]|=128),t.infinity&&(e[0]|=64),t.sort&&(e[0]|=32),e}function lc(e,t,r){let{BYTES:n,ORDER:o}=H,
s=t.is0(),{x:i,y:c}=t.toAffine();if(r){if(s)return Hn.slice();let a=!!(c*_t/o);return sn(Q(i,n),{compressed:!0,sort:a})}else return s?z(Uint8Array.of(64),new Uint8Array(
2*n-1)):z(Q(i,n),Q(c,n))}function qr(e){e.assertValidity();let{BYTES:t,ORDER:r}=H,{x:n,y:o}=e.toAffine();if(e.is0())return Hn.slice();let s=!!(o*_t/r);return sn(
Q(n,t),{compressed:!0,sort:s})}function dc(e){let{compressed:t,infinity:r,sort:n,value:o}=Dn(e),{BYTES:s,ORDER:i}=H;if(o.length===48&&t){let c=at(o),a=H.create(
c&Tt(H.BITS));if(r){if(a!==ut)throw new Error("invalid G1 point: non-empty, at infinity, with compression");return{x:ut,y:ut}}let f=H.add(H.pow(a,qn),H.create(Ae.
b)),l=H.sqrt(f);if(!l)throw new Error("invalid G1 point: compressed point");return l*_t/i!==BigInt(n)&&(l=H.neg(l)),{x:H.create(a),y:H.create(l)}}else if(o.length===
96&&!t){let c=at(o.subarray(0,s)),a=at(o.subarray(s));if(r){if(c!==ut||a!==ut)throw new Error("G1: non-empty point at infinity");return Rt.G1.Point.ZERO.toAffine()}
return{x:H.create(c),y:H.create(a)}}else throw new Error("invalid G1 point: expected 48/96 bytes")}function ds(e){let{infinity:t,sort:r,value:n}=Dn(X("signature\
Hex",e,48)),o=H.ORDER,s=Rt.G1.Point,i=at(n);if(t)return s.ZERO;let c=H.create(i&Tt(H.BITS)),a=H.add(H.pow(c,qn),H.create(Ae.b)),f=H.sqrt(a);if(!f)throw new Error(
"invalid G1 point: compressed");let l=BigInt(r);f*_t/o!==l&&(f=H.neg(f));let d=s.fromAffine({x:c,y:f});return d.assertValidity(),d}function hc(e,t,r){let{BYTES:n,
ORDER:o}=H,s=t.is0(),{x:i,y:c}=t.toAffine();if(r){if(s)return z(Hn,Q(ut,n));let a=!!(c.c1===ut?c.c0*_t/o:c.c1*_t/o);return z(sn(Q(i.c1,n),{compressed:!0,sort:a}),
Q(i.c0,n))}else{if(s)return z(Uint8Array.of(64),new Uint8Array(4*n-1));let{re:a,im:f}=Z.reim(i),{re:l,im:d}=Z.reim(c);return z(Q(f,n),Q(a,n),Q(d,n),Q(l,n))}}function Hr(e){
e.assertValidity();let{BYTES:t}=H;if(e.is0())return z(Hn,Q(ut,t));let{x:r,y:n}=e.toAffine(),{re:o,im:s}=Z.reim(r),{re:i,im:c}=Z.reim(n),f=!!((c>ut?c*_t:i*_t)/H.
ORDER&Un),l=o;return z(sn(Q(s,t),{sort:f,compressed:!0}),Q(l,t))}function bc(e){let{BYTES:t,ORDER:r}=H,{compressed:n,infinity:o,sort:s,value:i}=Dn(e);if(!n&&!o&&
s||!n&&o&&s||s&&o&&n)throw new Error("invalid encoding flag: "+(e[0]&224));let c=(a,f,l)=>at(a.slice(f,l));if(i.length===96&&n){if(o){if(i.reduce((b,g)=>b!==0?g+
1:g,0)>0)throw new Error("invalid G2 point: compressed");return{x:Z.ZERO,y:Z.ZERO}}let a=c(i,0,t),f=c(i,t,2*t),l=Z.create({c0:H.create(f),c1:H.create(a)}),d=Z.add(
Z.pow(l,qn),Dr.b),u=Z.sqrt(d),h=u.c1===ut?u.c0*_t/r:u.c1*_t/r?Un:ut;return u=s&&h>0?u:Z.neg(u),{x:l,y:u}}else if(i.length===192&&!n){if(o){if(i.reduce((u,h)=>u!==
0?h+1:h,0)>0)throw new Error("invalid G2 point: uncompressed");return{x:Z.ZERO,y:Z.ZERO}}let a=c(i,0*t,1*t),f=c(i,1*t,2*t),l=c(i,2*t,3*t),d=c(i,3*t,4*t);return{
x:Z.fromBigTuple([f,a]),y:Z.fromBigTuple([d,l])}}else throw new Error("invalid G2 point: expected 96/192 bytes")}function hs(e){let{ORDER:t}=H,{infinity:r,sort:n,
value:o}=Dn(X("signatureHex",e)),s=Rt.G2.Point,i=o.length/2;if(i!==48&&i!==96)throw new Error("invalid compressed signature length, expected 96/192 bytes");let c=at(
o.slice(0,i)),a=at(o.slice(i));if(r)return s.ZERO;let f=H.create(c&Tt(H.BITS)),l=H.create(a),d=Z.create({c0:l,c1:f}),u=Z.add(Z.pow(d,qn),Dr.b),h=Z.sqrt(u);if(!h)
throw new Error("Failed to find a square root");let{re:b,im:g}=Z.reim(h),y=BigInt(n),p=g>ut&&g*_t/t!==y,w=g===ut&&b*_t/t!==y;(p||w)&&(h=Z.neg(h));let m=s.fromAffine(
{x:d,y:h});return m.assertValidity(),m}var Rt=ss({fields:{Fp:H,Fp2:Z,Fp6:fc,Fp12:V,Fr:ac},G1:{...Ae,Fp:H,htfDefaults:{...Ur,m:1,DST:"BLS_SIG_BLS12381G1_XMD:SHA-\
256_SSWU_RO_NUL_"},wrapPrivateKey:!0,allowInfinityPoint:!0,isTorsionFree:(e,t)=>{let r=BigInt("0x5f19672fdf76ce51ba69c6076a0f77eaddb3a93be6f89688de17d813620a000\
22e01fffffffefffe"),n=new e(H.mul(t.X,r),t.Y,t.Z);return t.multiplyUnsafe(de).negate().multiplyUnsafe(de).equals(n)},clearCofactor:(e,t)=>t.multiplyUnsafe(de).add(
t),mapToCurve:xc,fromBytes:dc,toBytes:lc,ShortSignature:{fromBytes(e){return W(e),ds(e)},fromHex(e){return ds(e)},toBytes(e){return qr(e)},toRawBytes(e){return qr(
e)},toHex(e){return j(qr(e))}}},G2:{...Dr,Fp:Z,hEff:BigInt("0xbc69f08f2ee75b3584c6a0ea91b352888e2a8e9145ad7689986ff031508ffe1329c2f178731db956d82bf015d1212b02ec\
0ec69d7477c1ae954cbc06689f6a359894c0adebbf6b4e8020005aaa95551"),htfDefaults:{...Ur},wrapPrivateKey:!0,allowInfinityPoint:!0,mapToCurve:wc,isTorsionFree:(e,t)=>t.
multiplyUnsafe(de).negate().equals(ls(e,t)),clearCofactor:(e,t)=>{let r=de,n=t.multiplyUnsafe(r).negate(),o=ls(e,t),s=t.double();return s=uc(e,s),s=s.subtract(o),
o=n.add(o),o=o.multiplyUnsafe(r).negate(),s=s.add(o),s=s.subtract(n),s.subtract(t)},fromBytes:bc,toBytes:hc,Signature:{fromBytes(e){return W(e),hs(e)},fromHex(e){
return hs(e)},toBytes(e){return Hr(e)},toRawBytes(e){return Hr(e)},toHex(e){return j(Hr(e))}}},params:{ateLoopSize:de,r:Ae.n,xNegative:!0,twistType:"multiplicat\
ive"},htfDefaults:Ur,hash:Xe}),pc=Sr(Z,[[["0x5c759507e8e333ebb5b7a9a47d7ed8532c52d39fd3a042a88b58423c50ae15d5c2638e343d9c71c6238aaaaaaaa97d6","0x5c759507e8e333e\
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
feb153ffffb9feffffffffaa99"],["0x1","0x0"]]].map(e=>e.map(t=>Z.fromBigTuple(t.map(BigInt))))),mc=Sr(H,[["0x11a05f2b1e833340b809101dd99815856b303e88a2d7005ff2627\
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
000000000000000000000000000001"]].map(e=>e.map(t=>BigInt(t)))),gc=Or(H,{A:H.create(BigInt("0x144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac98936\
f8da0e0f97f5cf428082d584c1d")),B:H.create(BigInt("0x12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef55a23215a316ceaa5d1cc48e98e172be0")),Z:H.create(
BigInt(11))}),yc=Or(Z,{A:Z.create({c0:H.create(ut),c1:H.create(BigInt(240))}),B:Z.create({c0:H.create(BigInt(1012)),c1:H.create(BigInt(1012))}),Z:Z.create({c0:H.
create(BigInt(-2)),c1:H.create(BigInt(-1))})});function xc(e){let{x:t,y:r}=gc(H.create(e[0]));return mc(t,r)}function wc(e){let{x:t,y:r}=yc(Z.fromBigTuple(e));return pc(
t,r)}var{G1:ps,G2:ms,fields:{Fp12:bs,Fr:gs}}=Rt,Bc="BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_",Ec=48;function ys(e,t){try{let r=e.fromBytes(t);return r.assertValidity(),
!r.is0()&&P(r.toBytes(!0),t)?r:null}catch{return null}}var Mr=e=>ys(ps.Point,e),Cr=e=>ys(ms.Point,e),Mn=e=>ps.hashToCurve(e,{DST:Bc}),Gr=({c0:e,c1:t})=>F(...[t,
e].flatMap(r=>[r.c2,r.c1,r.c0]).flatMap(r=>[r.c1,r.c0]).map(r=>Q(r,Ec))),Cn=()=>at(ne(64))%(gs.ORDER-1n)+1n;function Zr(e,t){let r=Cn();return e.multiply(r).add(
e.multiply(gs.sub(t,r)))}var Me=class e{constructor(t,r){this.bytes=t,this.hex=j(t),this.point=r}static from(t){let r=t&&Cr(t);return t&&r&&new e(t,r)}signed(t,r){
let n=Mr(r);return n!==null&&bs.eql(Rt.pairingBatch([{g1:n.negate(),g2:ms.Point.BASE},{g1:Mn(t),g2:this.point}]),bs.ONE)}},cn=null;function it(e){if(!cn||cn.hex!==
e){let t=Nt(String(e).trim());if(cn=Me.from(t),!cn)throw new TypeError("this is not the key of a cluster"+(t?.length===96?"":", which is 192 hexadecimal digits \
and nothing else"))}return cn}var xt=class e{#t;constructor(t){_(typeof t=="object"&&t!==null&&!Array.isArray(t),"encoding","expected a JSON object"),this.#t=t}object(t){return new e(this.#t[t])}any(t){
return this.#t[t]??null}array(t){let r=this.#t[t]??[];return _(Array.isArray(r),"encoding",`${t} is not an array`),r}flag(t){return this.any(t)!==null&&this.boolean(
t)}boolean(t){let r=this.#t[t];return _(typeof r=="boolean","encoding",`${t} is neither true nor false`),r}integer(t){let r=this.#t[t]??0;return _(typeof r=="nu\
mber"&&Number.isSafeInteger(r)&&r>=0,"encoding",`${t} is not an integer from 0 to 2^53 - 1`),r}string(t){let r=this.#t[t]??"";return _(typeof r=="string","encod\
ing",`${t} is not a string`),r}base64(t){let r=We(this.string(t));return _(r,"encoding",`${t} is not base64`),r}hex(t,r){let n=(this.#t[t]??null)===null?new Uint8Array(
r??0):Nt(this.string(t));return _(n,"encoding",`${t} is not hexadecimal`),_(r===void 0||n.length===r,"encoding",`${t} does not have ${r} bytes`),n}};var Oe=kt(yt({header:ue,certificate:et,key:et,members:ft}));function Gn(e,t,r){let n=r&&Me.from(Nt(r.named));return!n||n.hex===t.hex||!n.signed(r.message,r.certificate)?
new Bt("key",e):Object.assign(new Bt("key","it is signed by another key: that of another cluster, or an earlier one"),{otherSigner:!0})}function xs(e,t,r){t.forEach(
({header:s,key:i,members:c},a)=>{_(s.last&&P(s.next,K("abad/next/v1",i,c)),"key","a link's block does not name its key"),_(a===0||s.era>t[a-1].header.era,"key",
"the links are not in the order of their eras")});let n=[],o=e;for(let s of t.slice(t.findLastIndex(i=>P(i.key,e.bytes))+1)){if(!o.signed(On(s.header),s.certificate))
throw n.length===0?Gn("the links do not begin with the trusted key",o,r):new Bt("key","a link is not signed by the key before it");n.push({era:s.header.era,key:o});
let i=Me.from(s.key);_(i,"key","a link has an invalid key"),o=i}return{key:o,earlier:n}}function Zn(e,t,r,n){let{key:o,earlier:s}=xs(e,t,r);if(r.named!==""&&r.named!==
o.hex)throw Gn("the proof names a key that does not follow from the trusted one",o,r);return _(o.signed(r.message,r.certificate),"certificate",`the ${n} is not \
signed by this key`),{key:o,earlier:s}}function vc(e,t){let r=it(e),n=new xt(t),o=n.string("key"),s=xs(r,jt(Oe,n.base64("links"),"encoding"));return _(s.key.hex===
o,"key","the links do not lead to the named key"),{key:o}}var an=({topic:e,value:t})=>F("abad/attested/v1",K(e),K(t));function Sc(e,t){let r=it(e),n=new xt(t),o=n.string("name"),s=n.boolean("value"),i=n.object("proof"),
c=i.string("key"),a=i.hex("certificate"),f=F("abad/decided/v1",i.hex("cluster",32),ae(i.integer("era")),K(o),Uint8Array.of(Number(s))),l=r.signed(f,a);if(!l&&c!==
""&&c!==r.hex)throw Gn("the decision names another key",r,{named:c,message:f,certificate:a});return _(l,"certificate","the decision is not signed by this key"),
{name:o,value:s}}function _c(e,t){let r=it(e),n=new xt(t),o={topic:n.string("topic"),value:n.base64("value")};return _(r.signed(an(o),n.hex("certificate")),"cer\
tificate","the attestation is not signed by this key"),o}function Ac(e,t){let r=it(e),n=new xt(t),o=n.integer("round"),s=n.hex("signature"),i=K(s);return _(n.string(
"randomness")===j(i),"value","the randomness is not the hash of the signature"),_(r.signed(K(ae(o)),s),"certificate","the round is not signed by this key"),{round:o,
randomness:i}}var he=BigInt(0),rt=BigInt(1),Pr=BigInt(2),Oc=BigInt(8);function Ic(e,t,r,n){let o=e.sqr(r),s=e.sqr(n),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));
return e.eql(i,c)}function Tc(e,t={}){let r=Ln("edwards",e,t,t.FpFnLE),{Fp:n,Fn:o}=r,s=r.CURVE,{h:i}=s;zt(t,{},{uvRatio:"function"});let c=Pr<<BigInt(o.BYTES*8)-
rt,a=y=>n.create(y),f=t.uvRatio||((y,p)=>{try{return{isValid:!0,value:n.sqrt(n.div(y,p))}}catch{return{isValid:!1,value:he}}});if(!Ic(n,s,s.Gx,s.Gy))throw new Error(
"bad curve params: generator point");function l(y,p,w=!1){let m=w?rt:he;return Bn("coordinate "+y,p,m,c),p}function d(y){if(!(y instanceof b))throw new Error("E\
xtendedPoint expected")}let u=ce((y,p)=>{let{X:w,Y:m,Z:E}=y,S=y.is0();p==null&&(p=S?Oc:n.inv(E));let I=a(w*p),T=a(m*p),L=n.mul(E,p);if(S)return{x:he,y:rt};if(L!==
rt)throw new Error("invZ was invalid");return{x:I,y:T}}),h=ce(y=>{let{a:p,d:w}=s;if(y.is0())throw new Error("bad point: ZERO");let{X:m,Y:E,Z:S,T:I}=y,T=a(m*m),L=a(
E*E),B=a(S*S),A=a(B*B),U=a(T*p),N=a(B*a(U+L)),x=a(A+a(w*a(T*L)));if(N!==x)throw new Error("bad point: equation left != right (1)");let v=a(m*E),k=a(S*I);if(v!==
k)throw new Error("bad point: equation left != right (2)");return!0});class b{constructor(p,w,m,E){this.X=l("x",p),this.Y=l("y",w),this.Z=l("z",m,!0),this.T=l("\
t",E),Object.freeze(this)}static CURVE(){return s}static fromAffine(p){if(p instanceof b)throw new Error("extended point not allowed");let{x:w,y:m}=p||{};return l(
"x",w),l("y",m),new b(w,m,rt,a(w*m))}static fromBytes(p,w=!1){let m=n.BYTES,{a:E,d:S}=s;p=dr(ie(p,m,"point")),Ee(w,"zip215");let I=dr(p),T=p[m-1];I[m-1]=T&-129;
let L=ht(I),B=w?c:n.ORDER;Bn("point.y",L,he,B);let A=a(L*L),U=a(A-rt),N=a(S*A-E),{isValid:x,value:v}=f(U,N);if(!x)throw new Error("bad point: invalid y coordina\
te");let k=(v&rt)===rt,D=(T&128)!==0;if(!w&&v===he&&D)throw new Error("bad point: x=0 and x_0=1");return D!==k&&(v=a(-v)),b.fromAffine({x:v,y:L})}static fromHex(p,w=!1){
return b.fromBytes(X("point",p),w)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(p=8,w=!0){return g.createCache(this,p),w||this.multiply(
Pr),this}assertValidity(){h(this)}equals(p){d(p);let{X:w,Y:m,Z:E}=this,{X:S,Y:I,Z:T}=p,L=a(w*T),B=a(S*E),A=a(m*T),U=a(I*E);return L===B&&A===U}is0(){return this.
equals(b.ZERO)}negate(){return new b(a(-this.X),this.Y,this.Z,a(-this.T))}double(){let{a:p}=s,{X:w,Y:m,Z:E}=this,S=a(w*w),I=a(m*m),T=a(Pr*a(E*E)),L=a(p*S),B=w+m,
A=a(a(B*B)-S-I),U=L+I,N=U-T,x=L-I,v=a(A*N),k=a(U*x),D=a(A*x),G=a(N*U);return new b(v,k,G,D)}add(p){d(p);let{a:w,d:m}=s,{X:E,Y:S,Z:I,T}=this,{X:L,Y:B,Z:A,T:U}=p,
N=a(E*L),x=a(S*B),v=a(T*m*U),k=a(I*A),D=a((E+S)*(L+B)-N-x),G=k-v,O=k+v,R=a(x-w*N),q=a(D*G),M=a(O*R),C=a(D*R),ot=a(G*O);return new b(q,M,ot,C)}subtract(p){return this.
add(p.negate())}multiply(p){if(!o.isValidNot0(p))throw new Error("invalid scalar: expected 1 <= sc < curve.n");let{p:w,f:m}=g.cached(this,p,E=>St(b,E));return St(
b,[w,m])[0]}multiplyUnsafe(p,w=b.ZERO){if(!o.isValid(p))throw new Error("invalid scalar: expected 0 <= sc < curve.n");return p===he?b.ZERO:this.is0()||p===rt?this:
g.unsafe(this,p,m=>St(b,m),w)}isSmallOrder(){return this.multiplyUnsafe(i).is0()}isTorsionFree(){return g.unsafe(this,s.n).is0()}toAffine(p){return u(this,p)}clearCofactor(){
return i===rt?this:this.multiplyUnsafe(i)}toBytes(){let{x:p,y:w}=this.toAffine(),m=n.toBytes(w);return m[m.length-1]|=p&rt?128:0,m}toHex(){return j(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}get ex(){return this.X}get ey(){return this.Y}get ez(){return this.Z}get et(){return this.T}static normalizeZ(p){
return St(b,p)}static msm(p,w){return qe(b,o,p,w)}_setWindowSize(p){this.precompute(p)}toRawBytes(){return this.toBytes()}}b.BASE=new b(s.Gx,s.Gy,rt,a(s.Gx*s.Gy)),
b.ZERO=new b(he,rt,rt,he),b.Fp=n,b.Fn=o;let g=new Ue(b,o.BITS);return b.BASE.precompute(8),b}var Pn=class{constructor(t){this.ep=t}static fromBytes(t){ke()}static fromHex(t){
ke()}get x(){return this.toAffine().x}get y(){return this.toAffine().y}clearCofactor(){return this}assertValidity(){this.ep.assertValidity()}toAffine(t){return this.
ep.toAffine(t)}toHex(){return j(this.toBytes())}toString(){return this.toHex()}isTorsionFree(){return!0}isSmallOrder(){return!1}add(t){return this.assertSame(t),
this.init(this.ep.add(t.ep))}subtract(t){return this.assertSame(t),this.init(this.ep.subtract(t.ep))}multiply(t){return this.init(this.ep.multiply(t))}multiplyUnsafe(t){
return this.init(this.ep.multiplyUnsafe(t))}double(){return this.init(this.ep.double())}negate(){return this.init(this.ep.negate())}precompute(t,r){return this.
init(this.ep.precompute(t,r))}toRawBytes(){return this.toBytes()}};function Nc(e,t,r={}){if(typeof t!="function")throw new Error('"hash" function param is requi\
red');zt(r,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"function",mapToCurve:"function"});let{prehash:n}=r,{BASE:o,Fp:s,Fn:i}=e,
c=r.randomBytes||ne,a=r.adjustScalarBytes||(B=>B),f=r.domain||((B,A,U)=>{if(Ee(U,"phflag"),A.length||U)throw new Error("Contexts/pre-hash are not supported");return B});
function l(B){return i.create(ht(B))}function d(B){let A=m.secretKey;B=X("private key",B,A);let U=X("hashed private key",t(B),2*A),N=a(U.slice(0,A)),x=U.slice(A,
2*A),v=l(N);return{head:N,prefix:x,scalar:v}}function u(B){let{head:A,prefix:U,scalar:N}=d(B),x=o.multiply(N),v=x.toBytes();return{head:A,prefix:U,scalar:N,point:x,
pointBytes:v}}function h(B){return u(B).pointBytes}function b(B=Uint8Array.of(),...A){let U=z(...A);return l(t(f(U,X("context",B),!!n)))}function g(B,A,U={}){B=
X("message",B),n&&(B=n(B));let{prefix:N,scalar:x,pointBytes:v}=u(A),k=b(U.context,N,B),D=o.multiply(k).toBytes(),G=b(U.context,D,v,B),O=i.create(k+G*x);if(!i.isValid(
O))throw new Error("sign failed: invalid s");let R=z(D,i.toBytes(O));return ie(R,m.signature,"result")}let y={zip215:!0};function p(B,A,U,N=y){let{context:x,zip215:v}=N,
k=m.signature;B=X("signature",B,k),A=X("message",A),U=X("publicKey",U,m.publicKey),v!==void 0&&Ee(v,"zip215"),n&&(A=n(A));let D=k/2,G=B.subarray(0,D),O=ht(B.subarray(
D,k)),R,q,M;try{R=e.fromBytes(U,v),q=e.fromBytes(G,v),M=o.multiplyUnsafe(O)}catch{return!1}if(!v&&R.isSmallOrder())return!1;let C=b(x,q.toBytes(),R.toBytes(),A);
return q.add(R.multiplyUnsafe(C)).subtract(M).clearCofactor().is0()}let w=s.BYTES,m={secretKey:w,publicKey:w,signature:2*w,seed:w};function E(B=c(m.seed)){return ie(
B,m.seed,"seed")}function S(B){let A=L.randomSecretKey(B);return{secretKey:A,publicKey:h(A)}}function I(B){return Dt(B)&&B.length===i.BYTES}function T(B,A){try{
return!!e.fromBytes(B,A)}catch{return!1}}let L={getExtendedPublicKey:u,randomSecretKey:E,isValidSecretKey:I,isValidPublicKey:T,toMontgomery(B){let{y:A}=e.fromBytes(
B),U=m.publicKey,N=U===32;if(!N&&U!==57)throw new Error("only defined for 25519 and 448");let x=N?s.div(rt+A,rt-A):s.div(A-rt,A+rt);return s.toBytes(x)},toMontgomerySecret(B){
let A=m.secretKey;ie(B,A);let U=t(B.subarray(0,A));return a(U).subarray(0,A)},randomPrivateKey:E,precompute(B=8,A=e.BASE){return A.precompute(B,!1)}};return Object.
freeze({keygen:S,getPublicKey:h,sign:g,verify:p,utils:L,Point:e,lengths:m})}function kc(e){let t={a:e.a,d:e.d,p:e.Fp.ORDER,n:e.n,h:e.h,Gx:e.Gx,Gy:e.Gy},r=e.Fp,n=pt(
t.n,e.nBitLength,!0),o={Fp:r,Fn:n,uvRatio:e.uvRatio},s={randomBytes:e.randomBytes,adjustScalarBytes:e.adjustScalarBytes,domain:e.domain,prehash:e.prehash,mapToCurve:e.
mapToCurve};return{CURVE:t,curveOpts:o,hash:e.hash,eddsaOpts:s}}function Lc(e,t){let r=t.Point;return Object.assign({},t,{ExtendedPoint:r,CURVE:e,nBitLength:r.Fn.
BITS,nByteLength:r.Fn.BYTES})}function ws(e){let{CURVE:t,curveOpts:r,hash:n,eddsaOpts:o}=kc(e),s=Tc(t,r),i=Nc(s,n,o);return Lc(e,i)}var Rc=BigInt(0),Wt=BigInt(1),Bs=BigInt(2),ku=BigInt(3),Uc=BigInt(5),qc=BigInt(8),Ce=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed"),
fn={p:Ce,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:qc,a:BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffffec"),d:BigInt("0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d60\
8f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666666666666666658")};function Hc(e){let t=BigInt(10),r=BigInt(20),n=BigInt(40),o=BigInt(80),
s=Ce,c=e*e%s*e%s,a=Lt(c,Bs,s)*c%s,f=Lt(a,Wt,s)*e%s,l=Lt(f,Uc,s)*f%s,d=Lt(l,t,s)*l%s,u=Lt(d,r,s)*d%s,h=Lt(u,n,s)*u%s,b=Lt(h,o,s)*h%s,g=Lt(b,o,s)*h%s,y=Lt(g,t,s)*
l%s;return{pow_p_5_8:Lt(y,Bs,s)*e%s,b2:c}}function Dc(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}var Fr=BigInt("196811613767075059568070793049885420154460665159\
23890162744021073123829784752");function zr(e,t){let r=Ce,n=$(t*t*t,r),o=$(n*n*t,r),s=Hc(e*o).pow_p_5_8,i=$(e*n*s,r),c=$(t*i*i,r),a=i,f=$(i*Fr,r),l=c===e,d=c===
$(-e,r),u=c===$(-e*Fr,r);return l&&(i=a),(d||u)&&(i=f),Yt(i,r)&&(i=$(-i,r)),{isValid:l||d,value:i}}var be=pt(fn.p,{isLE:!0}),Mc=pt(fn.n,{isLE:!0}),Cc={...fn,Fp:be,
hash:Be,adjustScalarBytes:Dc,uvRatio:zr},wt=ws(Cc);var Vr=Fr,Gc=BigInt("25063068953384623474111414158702152701244531502492656460079210482610430750235"),Zc=BigInt("544693070089093169209958138687451416053935972929\
27456921205312896311721017578"),Pc=BigInt("1159843021668779879193775521855586647937357759715417654439879720876111806838"),Fc=BigInt("404408343463085368581010424\
69323190826248399146238708352240133220865137265952"),Es=e=>zr(Wt,e),Vc=BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"),Kr=e=>wt.Point.
Fp.create(ht(e)&Vc);function vs(e){let{d:t}=fn,r=Ce,n=p=>be.create(p),o=n(Vr*e*e),s=n((o+Wt)*Pc),i=BigInt(-1),c=n((i-t*o)*n(o+t)),{isValid:a,value:f}=zr(s,c),l=n(
f*e);Yt(l,r)||(l=n(-l)),a||(f=l),a||(i=o);let d=n(i*(o-Wt)*Fc-c),u=f*f,h=n((f+f)*c),b=n(d*Gc),g=n(Wt-u),y=n(Wt+u);return new wt.Point(n(h*y),n(g*b),n(b*y),n(h*g))}
function Kc(e){W(e,64);let t=Kr(e.subarray(0,32)),r=vs(t),n=Kr(e.subarray(32,64)),o=vs(n);return new Gt(r.add(o))}var Gt=class e extends Pn{constructor(t){super(
t)}static fromAffine(t){return new e(wt.Point.fromAffine(t))}assertSame(t){if(!(t instanceof e))throw new Error("RistrettoPoint expected")}init(t){return new e(
t)}static hashToCurve(t){return Kc(X("ristrettoHash",t,64))}static fromBytes(t){W(t,32);let{a:r,d:n}=fn,o=Ce,s=E=>be.create(E),i=Kr(t);if(!P(be.toBytes(i),t)||Yt(
i,o))throw new Error("invalid ristretto255 encoding 1");let c=s(i*i),a=s(Wt+r*c),f=s(Wt-r*c),l=s(a*a),d=s(f*f),u=s(r*n*l-d),{isValid:h,value:b}=Es(s(u*d)),g=s(b*
f),y=s(b*g*u),p=s((i+i)*g);Yt(p,o)&&(p=s(-p));let w=s(a*y),m=s(p*w);if(!h||Yt(m,o)||w===Rc)throw new Error("invalid ristretto255 encoding 2");return new e(new wt.
Point(p,w,Wt,m))}static fromHex(t){return e.fromBytes(X("ristrettoHex",t,32))}static msm(t,r){return qe(e,wt.Point.Fn,t,r)}toBytes(){let{X:t,Y:r,Z:n,T:o}=this.ep,
s=Ce,i=y=>be.create(y),c=i(i(n+r)*i(n-r)),a=i(t*r),f=i(a*a),{value:l}=Es(i(c*f)),d=i(l*c),u=i(l*a),h=i(d*u*o),b;if(Yt(o*h,s)){let y=i(r*Vr),p=i(t*Vr);t=y,r=p,b=
i(d*Zc)}else b=u;Yt(t*h,s)&&(r=i(-r));let g=i((n-r)*b);return Yt(g,s)&&(g=i(-g)),be.toBytes(g)}equals(t){this.assertSame(t);let{X:r,Y:n}=this.ep,{X:o,Y:s}=t.ep,
i=f=>be.create(f),c=i(r*s)===i(n*o),a=i(n*s)===i(r*o);return c||a}is0(){return this.equals(e.ZERO)}};Gt.BASE=new Gt(wt.Point.BASE);Gt.ZERO=new Gt(wt.Point.ZERO);
Gt.Fp=be;Gt.Fn=Mc;var zc={Point:Gt};var Ze="ssh-ed25519",Os="abad-entry",Is="sha512",Ss=`-----BEGIN SSH SIGNATURE-----
`,_s=`-----END SSH SIGNATURE-----
`,jc=32,As=64,Yc=255,$c=100,Xc=512,Ge=(...e)=>F(...e.flatMap(t=>{let r=F(t),n=new Uint8Array(4);return Et(n).setUint32(0,r.length),[n,r]})),Wc=e=>`${Ze} ${En(Ge(
Ze,e))}`,Pe="ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI"+"A".repeat(43);function jr(e){let t=e.length===Pe.length?We(e.slice(Ze.length+1))?.slice(-jc):null;return t&&
Wc(t)===e?t:null}function Ie(e){let t=String(e).trim().split(/\s+/,2).join(" "),r=jr(t);if(!r)throw new TypeError('this is not an SSH public key like "ssh-ed255\
19 AAAA..."');return{text:t,bytes:r}}var Qc=e=>"SHA256:"+En(K(Ge(Ze,Ie(e).bytes))).replace("=",""),Ts=e=>e.length<=Yc&&e.split("/").every(t=>/^[a-z0-9._@:+-]+$/.
test(t)&&t!=="."&&t!==".."),un=e=>e?`owner ${e.owner}
`+[...e.writers,...e.anybody?["anybody"]:[]].map(t=>`writer ${t}
`).join(""):"",Ns=({owner:e,writers:t,anybody:r})=>e!==Pe&&t.length<=(r?0:$c),Jc=/^abad-entry\/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce [\w-]{1,64}\n(?:if-(count|version) (0|[1-9]\d{0,15})\n)?\n$/;
function ks(e){let[,t,r,n,o="0"]=Jc.exec(e)??[];return!t||!Number.isSafeInteger(Number(o))?null:{cluster:t,topic:r,change:n==="version",ifCount:n==="count"?Number(
o):null}}function Ls(e,t){let r=e.length<=Xc&&We(e.slice(Ss.length,-_s.length).replaceAll(`
`,""))?.slice(-As);if(!r||r.length!==As)return null;let n=F("SSHSIG\0\0\0",Ge(Ge(Ze,t),Os,tt,Is,Ge(Ze,r)));return e===Ss+En(n).replace(/.{1,70}/g,`$&
`)+_s?r:null}var ta=e=>F("SSHSIG",Ge(Os,tt,Is,Be(e)));function Rs(e,t,r){let{Point:n}=wt,o=r.subarray(0,32),s=ht(r.subarray(32)),i=n.Fn.create(ht(Be(F(o,e,ta(t)))));
try{return n.BASE.multiplyUnsafe(s).subtract(n.fromBytes(e,!0).multiplyUnsafe(i)).subtract(n.fromBytes(o,!0)).isSmallOrder()}catch{return!1}}var pe=32,Yr=72,ea=16,na=0,ra=1,oa=80,sa=88,ia=98,Fe=new Uint8Array(pe);function Us({topic:e,writer:t,changes:r}){let n=K(r?"c":t?"w":"e",t?Ie(t).bytes:Fe,e);return n.
set(K(e).subarray(0,3)),n}var qs=(e,t)=>F(t.digest,Ie(t.writer).bytes,...[t.block,t.index,t.time,t.number].map(ae),Uint8Array.of(t.change?1:0,e.length),e,un(t.policy));
function Hs(e){let t=r=>e.length<ia?0:Number(Et(e).getBigUint64(r));return{number:t(sa),time:t(oa)}}function Ds(e,t,r){let n={count:0n,root:Fe},o=0;for(let s=e;!P(
s,Fe);o++){let i=r[o];if(_(i&&P(K(i),s),"list","the path does not lead from the signed root"),i[0]===ra&&i.length===1+ea*pe&&o<2*pe){let a=1+pe*(o%2?t[o>>1]&15:
t[o>>1]>>4);s=i.subarray(a,a+pe);continue}_(i[0]===na&&i.length%Yr===1,"list","a node of the map is malformed");let c=1;for(;c<i.length&&!P(i.subarray(c,c+pe),t);)
c+=Yr;c<i.length&&(n={count:Et(i).getBigUint64(c+pe),root:i.subarray(c+pe+8,c+Yr)}),s=Fe}return _(o===r.length,"list","the path is too long"),n}function Ms(e,t,r,n){
let o=t+r.length,s=new Map,i=0;function c(a,f){if(a===f)return Fe;let l=s.get(`${a} ${f}`);if(l)return l;if(f<=t||a>=o)l=n[i++]??Fe;else if(f-a===1)l=Tn(r[a-t]);else{
let d=1;for(;2*d<f-a;)d*=2;l=Qe(c(a,a+d),c(a+d,f))}return s.set(`${a} ${f}`,l),l}return _(P(c(0,e.count),e.root)&&i===n.length,"range","the entries are not thos\
e of the signed list"),a=>c(0,a)}var Cs=1e3,Gs=32;function Fn(e){let t=e??Pe;return _(typeof t=="string"&&jr(t),"encoding","a writer's key is malformed"),t}var ca=e=>({owner:Fn(e.any("owner")),
writers:e.array("writers").map(Fn),anybody:e.flag("anybody")});function aa(e){let t=new xt(e??{});return{number:t.integer("number"),block:t.integer("block"),index:t.
integer("index"),time:t.integer("time"),writer:Fn(t.any("writer")),digest:t.hex("digest",Gs),change:t.flag("change"),policy:t.any("policy")===null?null:ca(t.object(
"policy")),pruned:t.flag("pruned"),header:t.string("header"),value:t.base64("value"),signature:t.string("signature")}}function $r(e){let t=new xt(e),r=t.array("\
entries");_(r.length<=Cs,"encoding",`the page has more than ${Cs} entries`);let n={cluster:j(t.hex("cluster",Gs)),topic:t.string("topic"),writer:t.any("writer")===
null?null:Fn(t.any("writer")),changes:t.flag("changes"),height:t.integer("height"),count:t.integer("count"),offset:t.integer("offset"),entries:r.map(aa),named:t.
string("key"),proof:t.base64("proof")};return _(Ts(n.topic),"encoding","no topic can have this name"),_(!(n.changes&&n.writer),"encoding","the page is of two li\
sts"),n}var fa=yt({header:ue,root:ft,certificate:et,links:Oe},{links:[]}),ua=yt({head:fa,nodes:kt(et),hashes:kt(ft),before:et},{nodes:[],hashes:[],before:tt}),Zs=({from:e,
since:t},{number:r,time:n})=>r<(e??0)||n<new Date(t||0).getTime();function la(e,t){let{policy:r}=t,n=`entry ${t.number}`;if(_(t.change||!r||t.number===1&&un(r)===
`owner ${t.writer}
`,"entry",`${n} cannot have set this policy`),t.pruned&&t.header===""&&t.value.length===0&&t.signature==="")return;let o=Ie(t.writer).bytes,s=ks(t.header),i=Ls(
t.signature,o),c=F(t.header,t.value);_(s&&i&&t.value.length>0&&t.writer!==Pe,"entry",`${n} is malformed`),_(!t.pruned&&P(K(o,c),t.digest),"entry",`${n}: its hea\
der, value, writer and digest do not fit together`),_(s.cluster===e.cluster&&s.topic===e.topic,"entry",`${n} is signed for another cluster or topic`),_(t.change===
s.change&&(!t.change||r&&Ns(r)&&P(t.value,F(un(r)))),"entry",`${n} is not the change that is signed`),_(s.ifCount===null||s.ifCount+1===t.number,"entry",`${n} i\
s signed for another number`),_(Rs(o,c,i),"entry",`${n}: the signature does not match the message and the writer's key`)}var ln=class{query;count=0;#t;#n;#e;constructor(t,r){
if(this.#t=t===null?null:it(t),this.query={...r,...r.writer&&{writer:Ie(r.writer).text}},r.since&&Number.isNaN(new Date(r.since).getTime()))throw new TypeError(
"since is not a time")}check(t){let r=$r(t),n=this.#t&&jt(ua,r.proof,"encoding"),{cluster:o,topic:s,writer:i,changes:c,height:a,count:f,offset:l,entries:d}=r,u=l+
d.length;this.#r(r);for(let b of d)la(r,b);let h=this.#t&&n&&this.#o(this.#t,r,n);return h&&(this.count=f),d.length>0&&([this.count,this.#n,this.#e]=[Math.max(this.
count,u),d.at(-1),h?.root]),(d.length>0||this.query.last)&&(this.query={topic:s,...i&&{writer:i},...c&&{changes:c},offset:u}),{cluster:o,topic:s,height:a,count:f,
offset:l,end:u>=f,signed:h?.signed??null,entries:d.map(({number:b,block:g,index:y,time:p,writer:w,digest:m,change:E,policy:S,pruned:I,value:T})=>({number:b,block:g,
index:y,time:new Date(p),writer:w,digest:j(m),change:E,policy:S,pruned:I,value:T}))}}#r({topic:t,writer:r,changes:n,count:o,offset:s,entries:i}){let c=this.query,
a=!r&&!n;_(t===c.topic&&n===!!c.changes&&r===(c.writer||null),"order","the page is of another topic or list"),_(o>=this.count,"order",`the list has shrunk from ${this.
count} entries to ${o}`);let f=s;c.last?f=o-Math.min(o,c.last):c.from&&a?f=Math.min(c.from-1,o):!c.from&&!c.since&&(f=Math.min(c.offset??0,o)),_(s===f&&i.length<=
o-s&&(i.length>0||s===o),"order",`the page has ${i.length} of ${o} entries after the first ${s}, and should begin after ${f}`),i.forEach((l,d)=>{let u=i[d-1]??this.#n;
_((!a||l.number===s+d+1)&&!Zs(c,l)&&(!r||l.writer===r)&&(n?l.policy:!l.change),"order",`entry ${l.number} does not belong at place ${s+d+1} of the list`),_(!u||
u.block<l.block||u.block===l.block&&u.index<l.index,"order",`entry ${l.number} is not after entry ${u?.number} in the log`)})}#o(t,r,{head:n,nodes:o,hashes:s,before:i}){
let{count:c,offset:a}=r,{header:f}=n,l=K(f.encoded),d=this.query;_(f.height===BigInt(r.height)&&j(f.cluster)===r.cluster,"block","the head is of another block o\
r cluster than the page");let u=Ds(n.root,Us(r),o);_(u.count===BigInt(c),"range",`the list has ${u.count} entries, not ${c}`),_(a>0==i.length>0,"range","the rec\
ord before the entries is missing, or there can be none");let h=r.entries.map(y=>qs(r.topic,y)),b=Ms({count:c,root:u.root},Math.max(a-1,0),a>0?[i,...h]:h,s);_(!this.#e||
P(this.#e,b(a)),"range","the page continues other entries than those before it: has there been a forced restart?"),_(a===0||!(d.from||d.since)||Zs(d,Hs(i)),"ran\
ge","the page leaves out the entry before it");let{key:g}=Zn(t,n.links,{named:r.named,message:F("abad/topics/v1",l,n.root),certificate:n.certificate},"head");return{
root:b(a+h.length),signed:{era:Number(f.era),time:new Date(Number(f.time)),hash:j(l),key:g.hex}}}};function da(e,t){it(e);let r=[],n=[],o,s=r;for(let y of t){let{
topic:p,offset:w,changes:m}=$r(y);o??=new ln(e,{topic:p,offset:w}),s===r&&m&&r.at(-1)?.end&&([o,s]=[new ln(e,{topic:r[0].topic,changes:m}),n]),s.push(o.check(y))}
let i=r.at(-1),c=n.at(-1),a=r.flatMap(y=>y.entries),f=!!(i&&r[0].offset===0&&c?.end&&c.height>=i.height&&(i.height===0||c.signed?.era===i.signed?.era));_(i&&(f||
!c&&r.length===1&&a.length===1),"complete","it has neither a whole topic with its changes, nor a single entry");let{cluster:l,topic:d,height:u,signed:h,count:b}=i,
g=n.flatMap(y=>y.entries).filter(y=>y.block<=u);return{cluster:l,topic:d,height:u,signed:h,count:b,complete:f,entries:a,changes:g,policy:g.at(-1)?.policy??null}}function Qt(e,t,r,n,o){return e=e+t+o|0,n=ct(n^e,16),r=r+n|0,t=ct(t^r,12),{a:e,b:t,c:r,d:n}}function Jt(e,t,r,n,o){return e=e+t+o|0,n=ct(n^e,8),r=r+n|0,t=ct(t^r,
7),{a:e,b:t,c:r,d:n}}function Ps(e,t,r,n,o,s,i,c,a,f,l,d,u,h,b,g,y,p,w,m){let E=0;for(let S=0;S<n;S++)({a:o,b:a,c:u,d:y}=Qt(o,a,u,y,r[t+e[E++]])),{a:o,b:a,c:u,d:y}=Jt(o,a,u,y,r[t+e[E++]]),
{a:s,b:f,c:h,d:p}=Qt(s,f,h,p,r[t+e[E++]]),{a:s,b:f,c:h,d:p}=Jt(s,f,h,p,r[t+e[E++]]),{a:i,b:l,c:b,d:w}=Qt(i,l,b,w,r[t+e[E++]]),{a:i,b:l,c:b,d:w}=Jt(i,l,b,w,r[t+e[E++]]),
{a:c,b:d,c:g,d:m}=Qt(c,d,g,m,r[t+e[E++]]),{a:c,b:d,c:g,d:m}=Jt(c,d,g,m,r[t+e[E++]]),{a:o,b:f,c:b,d:m}=Qt(o,f,b,m,r[t+e[E++]]),{a:o,b:f,c:b,d:m}=Jt(o,f,b,m,r[t+e[E++]]),
{a:s,b:l,c:g,d:y}=Qt(s,l,g,y,r[t+e[E++]]),{a:s,b:l,c:g,d:y}=Jt(s,l,g,y,r[t+e[E++]]),{a:i,b:d,c:u,d:p}=Qt(i,d,u,p,r[t+e[E++]]),{a:i,b:d,c:u,d:p}=Jt(i,d,u,p,r[t+e[E++]]),
{a:c,b:a,c:h,d:w}=Qt(c,a,h,w,r[t+e[E++]]),{a:c,b:a,c:h,d:w}=Jt(c,a,h,w,r[t+e[E++]]);return{v0:o,v1:s,v2:i,v3:c,v4:a,v5:f,v6:l,v7:d,v8:u,v9:h,v10:b,v11:g,v12:y,v13:p,
v14:w,v15:m}}var Fs=1024,Vs=64,Vn=32,zs=8,ha=1,ba=2,pa=4,ma=8,js=7,dn=Uint32Array.of(1779033703,3144134277,1013904242,2773480762,1359893119,2600822924,528734635,1541459225),
ga=[2,6,3,10,7,0,4,13,1,11,12,5,9,14,15,8],Kn=new Uint8Array(16*js);Kn.forEach((e,t)=>Kn[t]=t<16?t:Kn[(t&-16)-16+ga[t&15]]);function Ks(e,t,r,n){let o=dn.slice(),
s=new Uint32Array(16);for(let i=0;i<e.length;i+=Vs){let c=Math.min(Vs,e.length-i),a=(i===0?r:0)|(i+c===e.length?n:0);s.fill(0);for(let l=0;l<c;l++)s[l>>2]|=e[i+
l]<<8*(l&3);let f=Ps(Kn,0,s,js,o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7],dn[0],dn[1],dn[2],dn[3],t,0,c,a);o.set([f.v0^f.v8,f.v1^f.v9,f.v2^f.v10,f.v3^f.v11,f.v4^f.
v12,f.v5^f.v13,f.v6^f.v14,f.v7^f.v15])}return new Uint8Array(Vn).map((i,c)=>o[c>>2]>>>8*(c&3))}var Ve=e=>e.length<zs?0:Number(Et(e).getBigUint64(0,!0));function zn(e,t,r,n){
let o=new Uint8Array(n-r),s=zs;function i(c,a,f,l){if(a<=r||c>=n)return!0;let d=a-c<=Fs,u=e.subarray(s,s+=d?a-c:2*Vn);if(s>e.length)return!1;if(d)return o.set(u.
subarray(Math.max(r-c,0),n-c),Math.max(c-r,0)),P(Ks(u,c/Fs,ha,ba|l),f);let h=c+2**(31-Math.clz32(a-c-1));return P(Ks(u,0,pa,l),f)&&i(c,h,u.subarray(0,Vn),0)&&i(
h,a,u.subarray(Vn),0)}return i(0,Ve(e),t,ma)&&s===e.length?o:null}var te=16,Wr=16,jn=4,Xr=4,Ys=te+1+jn,ya=8<<20;function Qr({digest:e,countSlice:t},r){let n=Ve(t);_(n>=Wr+Ys+Xr&&n<=ya,r,"no batch has this size");let o=zn(t,e,n-
Xr,n);_(o,r,"the count slice does not match the batch's digest");let s=Et(o).getUint32(0);return _(Wr+Ys*s+Xr<=n,r,"the batch is too small for its count"),s}function $s(e){
let{digest:t,record:r,endsSlice:n,recordSlice:o}=e,s=Qr(e,"record"),i=Ve(e.countSlice);_(r<s,"record","the batch has no such record"),_(Ve(n)===i&&Ve(o)===i,"re\
cord","the slices name different sizes");let c=i-jn*(s-r),a=zn(n,t,c-(r===0?1:2)*jn,c);_(a,"record","the ends slice does not match the batch's digest");let f=r===
0?Wr:Et(a).getUint32(0),l=Et(a).getUint32(a.length-jn);_(f===e.begin,"record","the record begins elsewhere"),_(f+te<l&&l<=i,"record","the record's bounds are im\
possible");let d=zn(o,t,f,l);return _(d,"record","the record slice does not match the batch's digest"),d}var xa=4096,Jr=4,to=kt(ue,xa),Ws=yt({headers:to,certificate:et,links:Oe},{headers:[],links:[]});function Xs(e,t,r,{headers:n,certificate:o,links:s}){let i=r;for(let c of n)
_(P(c.previous,K(i.encoded)),"headers","a header does not follow the one before it"),i=c;return{...Zn(e,s,{named:t,message:On(i),certificate:o},"block"),signed:Number(
i.height)}}function Qs(e,t,r,n,o){try{return Xs(e,t,r,n)}catch(s){if(!o||!(s instanceof Bt))throw s;try{return Xs(e,"",r,o)}catch(i){throw i instanceof Bt?s:i}}}var wa=yt({digest:ft,countSlice:et,skip:et},{skip:tt}),Ba=yt({batches:kt(wa,An),clock:fe,horizon:fe},{clock:0n,horizon:0n}),eo=(e,t)=>((e[t>>>3]??0)>>(t&7)&1)===
1;function ti(e,t){let r=0;for(let n=0;n<t;n++)eo(e,n)&&r++;return r}function Ea(e){let t=Qr(e,"index"),{skip:r}=e;_(r.length===0||r.length===Math.ceil(t/8),"in\
dex","a batch's skip has the wrong size");let n=t-ti(r,8*r.length);return _(n>=0,"index","a batch skips more records than it has"),n}var Js=e=>e.reduce((t,r)=>t+
r,0);function ei(e,t){let{batches:r,clock:n,horizon:o}=jt(Ba,t,"index"),s=r.map(In);n&&s.push(K("clock",ae(n))),o&&s.push(K("horizon",ae(o))),_(s.length===e.leaves&&
P(Sn(s),e.header.root),"index","the batches are not those of the block");let i=r.map(Ea),c=r[e.place];return _(BigInt(Js(i))===e.header.values,"index","the batc\
hes do not add up to the block's values"),_(c&&P(c.digest,e.digest)&&P(c.skip,e.skip),"index","the value's batch is not at its place"),Js(i.slice(0,e.place))+e.
record-ti(e.skip,e.record)}function ni(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Array"}function va(e){if(typeof e!="boolean")throw new Error(`b\
oolean expected, not ${e}`)}function lt(e,...t){if(!ni(e))throw new Error("Uint8Array expected");if(t.length>0&&!t.includes(e.length))throw new Error("Uint8Array expected of length "+t+", \
got length="+e.length)}function hn(e,t=!0){if(e.destroyed)throw new Error("Hash instance has been destroyed");if(t&&e.finished)throw new Error("Hash#digest() has already been called")}
function no(e,t){lt(e);let r=t.outputLen;if(e.length<r)throw new Error("digestInto() expects output buffer of length at least "+r)}function ri(e){return new Uint8Array(
e.buffer,e.byteOffset,e.byteLength)}function Ut(e){return new Uint32Array(e.buffer,e.byteOffset,Math.floor(e.byteLength/4))}function qt(...e){for(let t=0;t<e.length;t++)
e[t].fill(0)}function Ke(e){return new DataView(e.buffer,e.byteOffset,e.byteLength)}var Sa=new Uint8Array(new Uint32Array([287454020]).buffer)[0]===68;function _a(e){if(typeof e!="string")throw new Error("string expected");return new Uint8Array(new TextEncoder().encode(e))}function ze(e){if(typeof e=="string")e=_a(e);else if(ni(e))e=Te(e);else throw new Error("Uint8Array expected, got "+typeof e);return e}function oi(e,t){if(e.length!==t.length)return!1;let r=0;for(let n=0;n<e.length;n++)r|=e[n]^t[n];return r===0}var si=(e,t)=>{function r(n,...o){if(lt(n),!Sa)throw new Error("Non little-endian hardware is not yet supported");if(e.nonceLength!==void 0){let l=o[0];if(!l)throw new Error(
"nonce / iv required");e.varSizeNonce?lt(l):lt(l,e.nonceLength)}let s=e.tagLength;s&&o[1]!==void 0&&lt(o[1]);let i=t(n,...o),c=(l,d)=>{if(d!==void 0){if(l!==2)throw new Error(
"cipher output not supported");lt(d)}},a=!1;return{encrypt(l,d){if(a)throw new Error("cannot encrypt() twice with same key + nonce");return a=!0,lt(l),c(i.encrypt.
length,d),i.encrypt(l,d)},decrypt(l,d){if(lt(l),s&&l.length<s)throw new Error("invalid ciphertext length: smaller than tagLength="+s);return c(i.decrypt.length,
d),i.decrypt(l,d)}}}return Object.assign(r,e),r};function ii(e,t,r=!0){if(t===void 0)return new Uint8Array(e);if(t.length!==e)throw new Error("invalid output le\
ngth, expected "+e+", got: "+t.length);if(r&&!bn(t))throw new Error("invalid output, must be aligned");return t}function Yn(e,t,r,n){if(typeof e.setBigUint64=="\
function")return e.setBigUint64(t,r,n);let o=BigInt(32),s=BigInt(4294967295),i=Number(r>>o&s),c=Number(r&s),a=n?4:0,f=n?0:4;e.setUint32(t+a,i,n),e.setUint32(t+f,
c,n)}function ci(e,t,r){va(r);let n=new Uint8Array(16),o=Ke(n);return Yn(o,0,BigInt(t),r),Yn(o,8,BigInt(e),r),n}function bn(e){return e.byteOffset%4===0}function Te(e){
return Uint8Array.from(e)}var ee=16,oo=new Uint8Array(16),Zt=Ut(oo),Aa=225,Oa=(e,t,r,n)=>{let o=n&1;return{s3:r<<31|n>>>1,s2:t<<31|r>>>1,s1:e<<31|t>>>1,s0:e>>>1^Aa<<24&-(o&1)}},At=e=>(e>>>
0&255)<<24|(e>>>8&255)<<16|(e>>>16&255)<<8|e>>>24&255|0;function Ia(e){e.reverse();let t=e[15]&1,r=0;for(let n=0;n<e.length;n++){let o=e[n];e[n]=o>>>1|r,r=(o&1)<<
7}return e[0]^=-t&225,e}var Ta=e=>e>64*1024?8:e>1024?4:2,$n=class{constructor(t,r){this.blockLen=ee,this.outputLen=ee,this.s0=0,this.s1=0,this.s2=0,this.s3=0,this.
finished=!1,t=ze(t),lt(t,16);let n=Ke(t),o=n.getUint32(0,!1),s=n.getUint32(4,!1),i=n.getUint32(8,!1),c=n.getUint32(12,!1),a=[];for(let b=0;b<128;b++)a.push({s0:At(
o),s1:At(s),s2:At(i),s3:At(c)}),{s0:o,s1:s,s2:i,s3:c}=Oa(o,s,i,c);let f=Ta(r||1024);if(![1,2,4,8].includes(f))throw new Error("ghash: invalid window size, expec\
ted 2, 4 or 8");this.W=f;let d=128/f,u=this.windowSize=2**f,h=[];for(let b=0;b<d;b++)for(let g=0;g<u;g++){let y=0,p=0,w=0,m=0;for(let E=0;E<f;E++){if(!(g>>>f-E-
1&1))continue;let{s0:I,s1:T,s2:L,s3:B}=a[f*b+E];y^=I,p^=T,w^=L,m^=B}h.push({s0:y,s1:p,s2:w,s3:m})}this.t=h}_updateBlock(t,r,n,o){t^=this.s0,r^=this.s1,n^=this.s2,
o^=this.s3;let{W:s,t:i,windowSize:c}=this,a=0,f=0,l=0,d=0,u=(1<<s)-1,h=0;for(let b of[t,r,n,o])for(let g=0;g<4;g++){let y=b>>>8*g&255;for(let p=8/s-1;p>=0;p--){
let w=y>>>s*p&u,{s0:m,s1:E,s2:S,s3:I}=i[h*c+w];a^=m,f^=E,l^=S,d^=I,h+=1}}this.s0=a,this.s1=f,this.s2=l,this.s3=d}update(t){hn(this),t=ze(t),lt(t);let r=Ut(t),n=Math.
floor(t.length/ee),o=t.length%ee;for(let s=0;s<n;s++)this._updateBlock(r[s*4+0],r[s*4+1],r[s*4+2],r[s*4+3]);return o&&(oo.set(t.subarray(n*ee)),this._updateBlock(
Zt[0],Zt[1],Zt[2],Zt[3]),qt(Zt)),this}destroy(){let{t}=this;for(let r of t)r.s0=0,r.s1=0,r.s2=0,r.s3=0}digestInto(t){hn(this),no(t,this),this.finished=!0;let{s0:r,
s1:n,s2:o,s3:s}=this,i=Ut(t);return i[0]=r,i[1]=n,i[2]=o,i[3]=s,t}digest(){let t=new Uint8Array(ee);return this.digestInto(t),this.destroy(),t}},ro=class extends $n{constructor(t,r){
t=ze(t),lt(t);let n=Ia(Te(t));super(n,r),qt(n)}update(t){t=ze(t),hn(this);let r=Ut(t),n=t.length%ee,o=Math.floor(t.length/ee);for(let s=0;s<o;s++)this._updateBlock(
At(r[s*4+3]),At(r[s*4+2]),At(r[s*4+1]),At(r[s*4+0]));return n&&(oo.set(t.subarray(o*ee)),this._updateBlock(At(Zt[3]),At(Zt[2]),At(Zt[1]),At(Zt[0])),qt(Zt)),this}digestInto(t){
hn(this),no(t,this),this.finished=!0;let{s0:r,s1:n,s2:o,s3:s}=this,i=Ut(t);return i[0]=r,i[1]=n,i[2]=o,i[3]=s,t.reverse()}};function ai(e){let t=(n,o)=>e(o,n.length).
update(ze(n)).digest(),r=e(new Uint8Array(16),0);return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.create=(n,o)=>e(n,o),t}var so=ai((e,t)=>new $n(e,t)),Na=ai(
(e,t)=>new ro(e,t));var co=16,ka=4,Xn=new Uint8Array(co),La=283;function ao(e){return e<<1^La&-(e>>7)}function fi(e,t){let r=0;for(;t>0;t>>=1)r^=e&-(t&1),e=ao(e);return r}var Ra=(()=>{
let e=new Uint8Array(256);for(let r=0,n=1;r<256;r++,n^=ao(n))e[r]=n;let t=new Uint8Array(256);t[0]=99;for(let r=0;r<255;r++){let n=e[255-r];n|=n<<8,t[e[r]]=(n^n>>
4^n>>5^n>>6^n>>7^99)&255}return qt(e),t})();var Ua=e=>e<<24|e>>>8,io=e=>e<<8|e>>>24;function qa(e,t){if(e.length!==256)throw new Error("Wrong sbox length");let r=new Uint32Array(256).map((f,l)=>t(e[l])),n=r.map(io),o=n.map(io),s=o.map(io),i=new Uint32Array(
256*256),c=new Uint32Array(256*256),a=new Uint16Array(256*256);for(let f=0;f<256;f++)for(let l=0;l<256;l++){let d=f*256+l;i[d]=r[f]^n[l],c[d]=o[f]^s[l],a[d]=e[f]<<
8|e[l]}return{sbox:e,sbox2:a,T0:r,T1:n,T2:o,T3:s,T01:i,T23:c}}var li=qa(Ra,e=>fi(e,3)<<24|e<<16|e<<8|fi(e,2));var Ha=(()=>{let e=new Uint8Array(16);for(let t=0,r=1;t<16;t++,r=ao(r))e[t]=r;return e})();function Da(e){lt(e);let t=e.length;if(![16,24,32].includes(t))throw new Error(
"aes: invalid key size, should be 16, 24 or 32, got "+t);let{sbox2:r}=li,n=[];bn(e)||n.push(e=Te(e));let o=Ut(e),s=o.length,i=a=>pn(r,a,a,a,a),c=new Uint32Array(
t+28);c.set(o);for(let a=s;a<c.length;a++){let f=c[a-1];a%s===0?f=i(Ua(f))^Ha[a/s-1]:s>6&&a%s===4&&(f=i(f)),c[a]=c[a-s]^f}return qt(...n),c}function Wn(e,t,r,n,o,s){return e[r<<8&65280|n>>>8&255]^t[o>>>8&65280|s>>>24&255]}function pn(e,t,r,n,o){return e[t&255|r&65280]|e[n>>>16&255|o>>>16&65280]<<16}
function ui(e,t,r,n,o){let{sbox2:s,T01:i,T23:c}=li,a=0;t^=e[a++],r^=e[a++],n^=e[a++],o^=e[a++];let f=e.length/4-2;for(let b=0;b<f;b++){let g=e[a++]^Wn(i,c,t,r,n,
o),y=e[a++]^Wn(i,c,r,n,o,t),p=e[a++]^Wn(i,c,n,o,t,r),w=e[a++]^Wn(i,c,o,t,r,n);t=g,r=y,n=p,o=w}let l=e[a++]^pn(s,t,r,n,o),d=e[a++]^pn(s,r,n,o,t),u=e[a++]^pn(s,n,
o,t,r),h=e[a++]^pn(s,o,t,r,n);return{s0:l,s1:d,s2:u,s3:h}}function Qn(e,t,r,n,o){lt(r,co),lt(n),o=ii(n.length,o);let s=r,i=Ut(s),c=Ke(s),a=Ut(n),f=Ut(o),l=t?0:12,d=n.length,u=c.getUint32(l,t),{s0:h,s1:b,s2:g,s3:y}=ui(e,
i[0],i[1],i[2],i[3]);for(let w=0;w+4<=a.length;w+=4)f[w+0]=a[w+0]^h,f[w+1]=a[w+1]^b,f[w+2]=a[w+2]^g,f[w+3]=a[w+3]^y,u=u+1>>>0,c.setUint32(l,u,t),{s0:h,s1:b,s2:g,
s3:y}=ui(e,i[0],i[1],i[2],i[3]);let p=co*Math.floor(a.length/ka);if(p<d){let w=new Uint32Array([h,b,g,y]),m=ri(w);for(let E=p,S=0;E<d;E++,S++)o[E]=n[E]^m[S];qt(
w)}return o}function Ma(e,t,r,n,o){let s=o?o.length:0,i=e.create(r,n.length+s);o&&i.update(o);let c=ci(8*n.length,8*s,t);i.update(n),i.update(c);let a=i.digest();return qt(
c),a}var di=si({blockSize:16,nonceLength:12,tagLength:16,varSizeNonce:!0},function(t,r,n){if(r.length<8)throw new Error("aes/gcm: invalid nonce length");let o=16;
function s(c,a,f){let l=Ma(so,!1,c,f,n);for(let d=0;d<a.length;d++)l[d]^=a[d];return l}function i(){let c=Da(t),a=Xn.slice(),f=Xn.slice();if(Qn(c,!1,f,f,a),r.length===
12)f.set(r);else{let d=Xn.slice(),u=Ke(d);Yn(u,8,BigInt(r.length*8),!1);let h=so.create(a).update(r).update(d);h.digestInto(f),h.destroy()}let l=Qn(c,!1,f,Xn);return{
xk:c,authKey:a,counter:f,tagMask:l}}return{encrypt(c){let{xk:a,authKey:f,counter:l,tagMask:d}=i(),u=new Uint8Array(c.length+o),h=[a,f,l,d];bn(c)||h.push(c=Te(c)),
Qn(a,!1,l,c,u.subarray(0,c.length));let b=s(f,d,u.subarray(0,u.length-o));return h.push(b),u.set(b,c.length),qt(...h),u},decrypt(c){let{xk:a,authKey:f,counter:l,
tagMask:d}=i(),u=[a,f,d,l];bn(c)||u.push(c=Te(c));let h=c.subarray(0,-o),b=c.subarray(-o),g=s(f,d,h);if(u.push(g),!oi(g,b))throw new Error("aes/gcm: invalid gha\
sh tag");let y=Qn(a,!1,l,h);return qt(...u),y}}});var Jn="abad/sealed/v1",fo="abad/envelope/v1",uo=8,Ca=32,lo=96,Ga=16,Za=64,hi=64,bi=128,Pa={malformed:"it is cut short, or has a length that nothing sealed has",
forged:"its signature is wrong",garbled:"it does not decrypt"},Pt=class extends Error{name="Shut";constructor(t){super(Pa[t]),this.reason=t}},tr=e=>K(e.bytes).subarray(
0,uo),pi=e=>Math.max(hi,2**(32-Math.clz32(e))),mi=e=>F("abad/opened/v1",e),gi=(e,t,r,n)=>di(K("abad/kem/v1",e.subarray(-lo),Gr(Rt.pairing(t,r))),new Uint8Array(
12),F(e,n));function yi(e,t,r,n,o){let s=Cn(),i=F(o),c=new Uint8Array(pi(i.length));return c.set(i),c[i.length]=bi,e=F(e,Zr(Rt.G2.Point.BASE,s).toBytes(!0)),F(e,
gi(e,Zr(Mn(r),s),t.point,n).encrypt(c))}function xi(e,t,r){let n=e.length-r-lo-Ga;if(!P(e.subarray(0,t.length),F(t))||n<hi||n!==pi(n-1))throw new Pt("malformed")}
function wi(e,t,r,n){let o=F(e.subarray(0,t+lo)),s=Cr(o.subarray(t)),i=Mr(r);if(!s||!i)throw new Pt("garbled");let c;try{c=gi(o,i,s,n).decrypt(e.subarray(o.length))}catch{
throw new Pt("garbled")}let a=c.findLastIndex(f=>f!==0);if(c[a]!==bi)throw new Pt("garbled");return c.slice(0,a)}function Fa(e,t,r){let{Point:n}=wt,o=r.subarray(
0,32),s=n.Fn.create(ht(Be(F(o,e,t))));try{return P(n.BASE.multiplyUnsafe(ht(r.subarray(32))).subtract(n.fromBytes(F(e),!0).multiplyUnsafe(s)).toBytes(),o)}catch{
return!1}}function ho(e){let t=Jn.length+uo,r=t+te,n=r+Ca,o=e.subarray(0,-Za);xi(o,Jn,n);let s=o.subarray(r,n);if(!Fa(s,o,e.subarray(o.length)))throw new Pt("fo\
rged");return{keyID:o.subarray(Jn.length,t),id:o.subarray(t,r),message:mi(s),open:i=>wi(o,n,i,tt)}}function Va(e,t,r){let n=it(e),o=Nt(t);if(o?.length!==te)throw new TypeError(
"an id has 32 hexadecimal digits");let s=wt.utils.randomSecretKey(),i=wt.getPublicKey(s),c=yi(F(Jn,tr(n),o,i),n,mi(i),tt,r);return F(c,wt.sign(c,s))}var Ka=(e,t)=>ho(
e).open(Nt(t)??tt);function za(e,t,r,n){let o=it(e);return yi(F(fo,tr(o)),o,an(t),r,n)}function ja(e,t,r){let n=fo.length+uo;return xi(e,fo,n),wi(e,n,Nt(t)??tt,
r)}var Ya=(e,t,r)=>it(e).signed(an(t),Nt(r)??tt);function $a(e,t){let{bytes:r,point:n}=it(e),o=an(t);return{key:r.slice(),message:o,pairing:Rt.pairing(Mn(o),n)}}var mn=vn(32),Xa=yt({header:ue,certificate:et,digest:ft,place:mn,leaves:mn,path:kt(ft),record:mn,begin:mn,countSlice:et,endsSlice:et,recordSlice:et,skip:et,links:Oe,
headers:to,format:mn},{path:[],skip:tt,links:[],headers:[],format:0});function Bi(e,t){let r=t.integer("block"),n=t.integer("index"),o=t.hex("id",te),s=t.base64(
"value"),i=t.string("key"),c=t.base64("index_proof"),a=jt(Xa,t.base64("proof"),"encoding"),{header:f}=a;_(a.format===(a.headers.length>0?Jr:0),"encoding",a.format>
Jr?mr:"the wrong format");let l=t.base64("endorsement"),d=l.length>0?jt(Ws,l,"encoding"):null;_(f.height===BigInt(r),"block","the proof is of another block"),_(
a.place<a.leaves&&a.leaves<=An,"batch","no block has such a place");let u=_n(In(a),a.place,a.leaves,a.path);_(u&&P(u,f.root),"batch","the path does not lead to \
the block's root"),_(!eo(a.skip,a.record),"taken","the block has skipped this record");let h=$s(a);_(P(h.subarray(0,te),o)&&P(h.subarray(te),s),"value","the pro\
of is of another id or value");let b=c.length>0;_(n<f.values,"index","the block has fewer values"),_(!b||ei(a,c)===n,"index","the value has another index");let{
key:g,earlier:y,signed:p}=Qs(e,i,f,a,d);return{proved:{block:r,index:n,indexProved:b,id:j(o),value:s,time:new Date(Number(f.time)),hash:j(K(f.encoded)),key:g.hex,
signed:p},keyOfEra:y.find(({era:m})=>m>=f.era)?.key??g}}var Wa=(e,t)=>Bi(it(e),new xt(t)).proved;function Qa(e,t){let r=it(e),n=new xt(t),o=n.hex("opening"),{proved:s,
keyOfEra:i}=Bi(r,n);try{let c=ho(s.value);return _(j(c.id)===s.id,"opening","the value is sealed for another id"),P(c.keyID,tr(i))?(_(i.signed(c.message,o),"ope\
ning","the opening is not the cluster's signature for this value"),{...s,text:c.open(o)}):{...s,text:null}}catch(c){throw c instanceof Pt?new Bt("opening","the \
value does not open: "+c.message):c}}export{Bt as ProofError,Pt as Shut,ln as TopicChecker,Rt as bls12_381,Ya as certifies,Gr as encodePairing,Qc as fingerprint,$a as lockOf,ja as openEnvelope,Ka as openValue,
Cn as randomScalar,zc as ristretto255,za as sealTo,Va as sealValue,_c as verifyAttestation,Ac as verifyBeacon,Sc as verifyDecision,vc as verifyEras,Qa as verifyText,
da as verifyTopic,Wa as verifyValue};
