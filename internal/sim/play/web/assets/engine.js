// The way to the engine, which runs in abad sim play.

export async function ask(request) {
  const response = await fetch("game/engine", { method: "POST", body: JSON.stringify(request) }).catch(() => {
    throw new Error("abad sim play is not responding. Start it again and continue: your game is in the address of this page.");
  });
  if (!response.ok) throw new Error(`abad sim play refuses: ${await response.text()}`);
  return response.json();
}
