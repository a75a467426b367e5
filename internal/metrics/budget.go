package metrics

import (
	"strconv"

	"abad/internal/node"
)

// Metrics of the budgets of bytes.
var (
	budgetSize    = gauge("budget_bytes", "What each member may add to this node's disk at once, and again each day.")
	budgetUsed    = gauge("budget_used_bytes", "What a member has used of that, by account: what it has sent, and what was pulled because it listed it.", "member", "account")
	budgetRefused = counter("budget_refusals_total", "How often this node did not take a batch because the member was over its budget.", "member")
	ownBudget     = gauge("own_budget_bytes", "What this node's clients may add at once, and again each day, by its own disk and those of its peers.")
	ownBudgetLeft = gauge("own_budget_left_bytes", "What is left of that; at 0 submissions are refused.")
)

func (s scrape) budgets(own node.Budget, all node.Accounts) {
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
