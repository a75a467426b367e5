// An agreement in which node 3 lies. The votes are what the protocol makes of this lie,
// in the form of /v1/epochs/1 at node 0; a test runs the protocol and compares.

const epoch = {"epoch":1,"for_ms":0,"slots":[
  {"val":true,"echo":[0,1,2,3],"conflicting":[],"ready":[0,1,2,3],"aux":[],"aux_round":0,"rounds":2,"coins":0,"benched":false,"rejected":false,"decided":true,"accepted":true},
  {"val":true,"echo":[0,1,2,3],"conflicting":[],"ready":[0,1,2,3],"aux":[],"aux_round":0,"rounds":2,"coins":0,"benched":false,"rejected":false,"decided":true,"accepted":true},
  {"val":true,"echo":[0,1,2,3],"conflicting":[],"ready":[0,1,2,3],"aux":[],"aux_round":0,"rounds":2,"coins":0,"benched":false,"rejected":false,"decided":true,"accepted":true},
  {"val":true,"echo":[0,1],"conflicting":[1],"ready":[],"aux":[],"aux_round":0,"rounds":3,"coins":0,"benched":false,"rejected":true,"decided":true,"accepted":false}
]};

// lie has what the stage and the story need to know of an agreement.
export const lie = {
  epoch, thresholds: { echo: 3, deliver: 3, wait: 3 }, all: 4, cut: new Set(),
  wrong: new Map([[3, "equivocates"]]),
  heard: new Map([[0, "“pay Ann”"], [1, "“pay Bob”"], [2, "nothing"]]), // from node 3
  opening: ["Node 3 equivocates", "It tells node 0 “pay Ann” and node 1 “pay Bob”, and tells node 2 nothing. Can it make them disagree?"],
};
