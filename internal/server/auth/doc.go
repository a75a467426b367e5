// Package auth decides who may call the API: the role that each route needs, tokens and sessions, and the defenses against
// other sites' pages and against proxies. It also has the routes for sessions and for lists of tokens. Package server
// describes the rules, under "Who may call".
//
// Followers use it too, so it imports nothing of internal/node. Nor does it import package server or its other parts.
package auth
