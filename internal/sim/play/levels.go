package play

import (
	"slices"

	"abad/internal/sim"
)

// Level is a cluster, and something to do to it.
type Level struct {
	Name    string   `json:"name"`
	Title   string   `json:"title"`
	Without string   `json:"without,omitempty"` // the defence that it lacks; empty if it has all
	Goal    string   `json:"goal"`
	Setting string   `json:"setting"`
	Hints   []string `json:"hints"`
	Lesson  string   `json:"lesson"`
	Miss    string   `json:"miss,omitempty"`   // why a level that can be won is usually lost
	Source  string   `json:"source,omitempty"` // the paper that says why the defence is needed
	Twin    string   `json:"twin,omitempty"`   // the level with that defence, or without one
	Nodes   int      `json:"nodes"`
	Keys    int      `json:"keys"` // of how many nodes the player may have the keys

	goal     goal
	flaw     sim.Flaw
	traitors []int
	values   []string  // what a client has given to each node
	stories  [2]string // what traitors can propose; empty: usualStories
	votes    []bool    // if there are any, the nodes make one decision and have no log
}

// goal is what wins a level.
type goal int

const (
	none goal = iota
	stop
	fork
	censor
	repeat
	undecided
)

var usualStories = [2]string{"t=7", "t=9"}

// Levels returns all levels: first those that cannot be won.
func Levels() []Level { return slices.Clone(levels) }

const (
	broadcast = "There is no leader: for each block, every node sends a proposal. A node confirms one proposal from each node with ECHO. "
	rounds    = "The generals vote in rounds, and each round has a coin that breaks ties. A general who hears both answers takes what the coin shows. " +
		"One who hears only one answer keeps it, and decides if the coin shows it too. "
	coins      = "Three of four coins are fixed. The fourth is a secret of which each general has a share, and two shares show it. "
	missedCoin = "A general has heard only the answer that the coin showed. Undo, and under “This round” keep the other answer alive. Plain steps soon lose the game."
)

var splitHints = []string{
	"Keep alive the answer that the coin does not show. One general is then left with that answer, and the others follow the coin.",
	"That works for as long as you know the coin in time. After round 3, “Play the rest like this” does the others for you.",
}

var levels = []Level{
	{
		Name: "stop", Title: "Stop the log", Twin: "echo", Nodes: 4, Keys: 1, goal: stop, values: []string{"x=1", "y=2", "z=3", "w=4"},
		Goal:    "Keep the log from growing forever.",
		Setting: broadcast + "With three ECHOs it says READY, and three READYs settle which proposal it was. Press “One step” three times to watch that. Then try your luck: you own the network, and may make one node a traitor.",
		Hints: []string{
			"Undisturbed, a block takes three message delays. In Raft you would kill the leader. Kill any node here, and count.",
			"Make a node a traitor, and give different proposals to the others. Or cut links: then nothing moves, until you finish.",
		},
		Lesson: "A node never waits for more than three of the four, and no timeout has to be right. A dead or lying node's proposal is voted out, which costs a few delays. " +
			"You can hold everything up, but only while you keep interfering.",
	},
	{
		Name: "fork", Title: "Make two nodes disagree", Twin: "amnesia", Nodes: 4, Keys: 1, goal: fork, traitors: []int{3}, values: []string{"x=1", "y=2", "z=3"},
		Goal:    "Make correct nodes write different blocks at the same place in the log.",
		Setting: broadcast + "With three ECHOs it says READY, and three READYs settle which proposal it was. You are node 3, and own the network.",
		Hints: []string{
			"Propose A to one node and B to the others.",
			"Back the votes of every node, and cut the links of one of them.",
			"Kill a node after it has voted, and tell it another story when it is back.",
		},
		Lesson: "Any two groups of three share two nodes, and at most one of those lies. The other one does not vote for both sides. " +
			"Nor does it forget: what led to a vote is on its disk before the vote leaves.",
	},
	{
		Name: "censor", Title: "Keep a value out", Nodes: 4, Keys: 1, goal: censor, traitors: []int{3}, values: []string{"x=1", "y=2", "z=3"},
		Goal:    "A client has given x=1 to node 0. Keep it out of the log forever.",
		Setting: "There is no leader. For each block every node sends a proposal, and the others vote on it: in or out. They wait for three proposals, not for the fourth. You are node 3, and own the network.",
		Hints: []string{
			"Cut the links of node 0, and back the votes of nodes 1 and 2. Three nodes make blocks without the fourth.",
			"Give node 1 new values, and see how many blocks go by without x=1.",
		},
		Lesson: "A slow node can be left out of block after block. But it proposes its values again, and once other nodes have them, they propose them too. " +
			"Only a value that was given to a faulty node alone can vanish, so a client without a receipt tries another node.",
	},
	{
		Name: "repeat", Title: "Repeat a value", Nodes: 4, Keys: 1, goal: repeat, traitors: []int{3}, values: []string{"pay 100"}, stories: [2]string{"pay 100", "t=9"},
		Goal:    "A client has given “pay 100” to node 0. Get it into the log twice.",
		Setting: "There is no leader. For each block every node sends a proposal, and the block takes the values of all that are voted in. You are node 3, and own the network.",
		Hints: []string{
			"Send messages twice.",
			"Give the value to other nodes too, as a client does after getting no response.",
			"Your proposal A has the same value. Propose it to every node, in this block and in the next.",
		},
		Lesson: "Votes are counted for each sender, so a copy changes nothing. And each value has an id: every node skips those already in the log, by the same rule. " +
			"The log remembers ids for a while, and refuses values that are older than that.",
	},
	{
		Name: "four-generals", Title: "Four generals", Twin: "three-generals", Nodes: 4, Keys: 1, goal: fork, traitors: []int{3}, votes: []bool{true, false, true, true},
		Goal:    "Make one loyal general attack, and another one retreat.",
		Setting: rounds + "You are general 3.",
		Hints: []string{
			"Tell one general to attack and another to retreat.",
			"Back the votes of each of them, and cut the links of general 1.",
		},
		Lesson: "A general believes what two say, since one of them must be loyal, and decides on the word of three. Two groups of three have a loyal general in common.",
	},
	{
		Name: "undecided", Title: "Keep them undecided", Twin: "flp", Nodes: 4, Keys: 1, goal: undecided, traitors: []int{3}, votes: []bool{true, false, true, true},
		Goal:    "Keep three loyal generals from deciding for 16 random coins, which is 64 rounds.",
		Setting: rounds + coins + "A loyal general sends his share only when three have reported what they have heard (CONF). You are general 3.",
		Hints:   splitHints,
		Lesson: "By the time you can know the coin, the CONF votes have fixed which answer can stay alive. So you bet, and lose half the time. " +
			"A schedule that goes on forever still exists, and its probability is 0.",
	},
	{
		Name: "seven", Title: "Seven nodes, two traitors", Nodes: 7, Keys: 2, goal: stop, values: []string{"x=1", "y=2", "z=3"},
		Goal:    "Break any guarantee: stop the log, split it, lose a value or repeat one.",
		Setting: broadcast + "With five ECHOs it says READY, and five READYs settle which proposal it was. You own the network, and may make two nodes traitors.",
		Hints: []string{
			"Make two nodes traitors, and give each a pattern under “More lies”.",
			"Choose a strategy for the network, run it, and kill nodes meanwhile.",
		},
		Lesson: "3f+1 nodes survive f traitors, on any network. The simulator plays this level by itself, with random moves: abad sim --nodes 7 --seeds 1000.",
	},
	{
		Name: "echo", Title: "One ECHO too few", Without: "nodes say READY after two ECHOs, not three", Twin: "stop",
		Nodes: 4, Keys: 1, goal: stop, flaw: sim.FewEchoes, traitors: []int{3}, values: []string{"x=1", "y=2", "z=3"},
		Goal: "Keep the log from growing forever.",
		Setting: broadcast + "After enough ECHOs it says READY, once. Three READYs vote a proposal in. Correct nodes should never be ready for different versions of it, so that vote does not compare them. " +
			"But writing the block takes three READYs for the same version. " +
			"These nodes are too hasty: a proposal and their own ECHO count as two, and that is enough for them. You are node 3, and may send different versions.",
		Hints: []string{
			"A node says READY once. What if they are not all ready for the same proposal of yours?",
			"Propose A to node 0, and B to nodes 1 and 2. Then finish.",
		},
		Miss: "One version of your proposal got three READYs, or it was voted out. Get each node ready, and not all for the same version. Do not back their votes: yours count too.",
		Lesson: "The READYs for A and for B add up to vote your proposal in. But neither version has three, so nobody can ever write the block. " +
			"With three ECHOs that cannot happen: two groups of three share a correct node, and that one echoes only one version.",
		Source: "Bracha, Asynchronous Byzantine agreement protocols, 1987",
	},
	{
		Name: "three-generals", Title: "Three generals", Without: "there are only three generals for one traitor", Twin: "four-generals",
		Nodes: 3, Keys: 1, goal: fork, traitors: []int{2}, votes: []bool{true, false, true},
		Goal: "Make one loyal general attack, and the other one retreat.",
		Setting: "Three generals make one decision, and you are general 2. Raft's three nodes survive a crash, but a lie is worse. " +
			"To outvote a traitor, a general would have to hear both others, and one of them may never speak. So these believe whoever says that it is decided. Their other votes do not matter here.",
		Miss:  "They have not split. Each must hear your story before he hears that the other one has decided.",
		Hints: []string{"Press “Say attack” for one general and “Say retreat” for the other, and take a step."},
		Lesson: "General 0 cannot tell this war from one in which general 1 is the traitor. He could wait for both to agree, but then you stop him by saying nothing. " +
			"No protocol helps. To survive one traitor, there must be four generals.",
		Source: "Pease, Shostak and Lamport, Reaching agreement in the presence of faults, 1980",
	},
	{
		Name: "amnesia", Title: "A disk that forgets", Without: "a crash loses everything that a node has written", Twin: "fork",
		Nodes: 4, Keys: 1, goal: fork, flaw: sim.NoSync, traitors: []int{3}, values: []string{"x=1", "y=2", "z=3"},
		Goal:    "Make correct nodes write different blocks at the same place in the log.",
		Setting: "Three nodes are enough to make a block. These disks say “synced” and keep everything in a cache, so a node that you kill comes back empty. You are node 3, and own the network.",
		Hints: []string{
			"Two groups of three share one correct node. Let it vote with each group in turn.",
			"Cut the links of node 2 to nodes 0 and 1. Back the votes of all nodes, and run: nodes 0 and 1 write block 1.",
			"Choose node 1, and kill it. Cut its link to node 0, heal its link to node 2, and start it. Run again.",
		},
		Miss: "No node has helped to make two different blocks. It must forget the first one, and then meet only nodes that have never seen it.",
		Lesson: "A node that forgets its votes is one more traitor, as in Raft when votedFor is lost. " +
			"So abad writes to disk before it sends, and a node that has lost its disk stays out of the blocks on which it may have voted.",
		Source: "Aguilera, Chen and Toueg, Failure detection and consensus in the crash-recovery model, 2000",
	},
	{
		Name: "flp", Title: "A coin that is no secret", Without: "every coin is known in advance", Twin: "undecided",
		Nodes: 4, Keys: 1, goal: undecided, flaw: sim.PublicCoin, traitors: []int{3}, votes: []bool{true, false, true, true},
		Goal:    "Keep three loyal generals from deciding for 64 rounds.",
		Setting: rounds + "Here you know all coins, so the protocol is deterministic. You are general 3.",
		Hints:   splitHints,
		Miss:    missedCoin,
		Lesson: "The messages of each round have all arrived, nobody has crashed, and you could go on forever. No deterministic protocol escapes that. " +
			"Raft relies on timeouts and luck in its elections; abad relies on a coin that you cannot know in time.",
		Source: "Fischer, Lynch and Paterson, Impossibility of distributed consensus with one faulty process, 1985",
	},
	{
		Name: "early-share", Title: "No CONF before the coin", Without: "a share of the coin leaves before the CONF votes are in", Twin: "undecided",
		Nodes: 4, Keys: 1, goal: undecided, flaw: sim.EarlyShare, traitors: []int{3}, votes: []bool{true, false, true, true},
		Goal:    "Keep three loyal generals from deciding for 16 random coins, which is 64 rounds.",
		Setting: rounds + coins + "A loyal general should send his share only when three have reported what they have heard (CONF). These generals send it earlier. You are general 3.",
		Hints:   slices.Concat(splitHints[:1], []string{"In a random round, first lure one general ahead: only he gets his votes. His share and yours then show the coin."}, splitHints[1:]),
		Miss:    missedCoin,
		Lesson: "You knew each coin while you could still steer the other generals, so it was worth nothing. The published protocol that abad builds on had this flaw. " +
			"The CONF votes close it: they fix what can stay alive before the first share leaves.",
		Source: "MacBrough, Cobalt: BFT governance in open networks, 2018",
	},
}
