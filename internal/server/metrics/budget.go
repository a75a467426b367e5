package metrics

import (
	"strconv"

	"abad/internal/node/mempool"
)

// Metrics of the budgets of bytes.
var (
	budgetSize    = gauge("budget_bytes", "Quota of each member on this node, in bytes: how much it may add to this node's disk in one burst, and again each day.")
	budgetUsed    = gauge("budget_used_bytes", "Bytes of its quota that a member has used, by account: sent (batches that it sent) or pulled (batches that this node fetched because the member listed them).", "member", "account")
	budgetRefused = counter("budget_refusals_total", "Batches that this node refused because the member was over its quota.", "member")
	ownBudget     = gauge("own_budget_bytes", "Quota of this node's clients, in bytes: how much they may add in one burst, and again each day. It depends on the disks of this node and its peers.")
	ownBudgetLeft = gauge("own_budget_left_bytes", "Bytes left in the quota of this node's clients. At 0, submissions are refused.")
)

func (s scrape) budgets(own mempool.Budget, all mempool.Accounts) {
	s.put(ownBudget, float64(own.Size))
	s.put(ownBudgetLeft, float64(own.Left))
	s.put(budgetSize, float64(all.Size))
	for id, a := range all.Members {
		member := strconv.Itoa(id)
		s.put(budgetUsed, float64(a.Sent), member, "sent")
		s.put(budgetUsed, float64(a.Pulled), member, "pulled")
		s.putCount(budgetRefused, a.Refused, member)
	}
}
