// Package testing is the layer of helpers that the tests of several packages share: clusters in memory or as processes, a simulated
// machine with failing disks, knobs that make a daemon cheat, browsers and test tiers. The tests themselves are beside the code, or in test.
//
// Its packages may import the whole daemon, and only tests import them. The exception is liar, which abad play uses too.
package testing
