// Passkeys: made on one device, used to log another one in. passkey.go checks them.

const bytes = (text) => new TextEncoder().encode(text);
const base64 = (buffer) => btoa(String.fromCharCode(...new Uint8Array(buffer)));
const domain = location.hostname; // all hosts have to be in one

// make returns a new passkey for somebody.
export const make = async (name) => (await makeFor(name, [location.origin])).passkey;

// makeFor returns a new passkey, which counts only on pages of these origins, and what else the command needs.
export async function makeFor(name, origins) {
  const made = await navigator.credentials.create({
    publicKey: {
      rp: { id: domain, name: "abad chat" },
      user: { id: bytes(name), name, displayName: name },
      challenge: bytes("a new passkey for " + name), // nobody has to check this one
      pubKeyCredParams: [-7, -257].map((alg) => ({ type: "public-key", alg })), // ES256 and RS256
      authenticatorSelection: { residentKey: "required", userVerification: "required" },
    },
  });
  return {
    passkey: { id: made.id, key: base64(made.response.getPublicKey()), domain },
    making: { origins, authenticator: base64(made.response.getAuthenticatorData()) },
  };
}

// login has a passkey sign that this user's key belongs to its owner.
export async function login(user, logins) {
  const { id, response } = await navigator.credentials.get({
    publicKey: { rpId: domain, challenge: bytes("chat login " + user + " " + (logins + 1)), userVerification: "required" },
  });
  return { name: new TextDecoder().decode(response.userHandle), id, client: base64(response.clientDataJSON), authenticator: base64(response.authenticatorData), signature: base64(response.signature) };
}
