package server

import (
	"net/http"
)

// getBackup streams a copy of the store. The copy ends with a digest, so a truncated one is
// detected.
func (s *Server) getBackup(w *reply, r *http.Request) error {
	setStreamHeaders(w, "application/octet-stream")
	w.Header().Set("Content-Disposition", `attachment; filename="abad.backup"`)
	return s.conf.Node.Backup(deadlineWriter{w})
}

// deadlineWriter extends the deadline for each piece.
type deadlineWriter struct{ w http.ResponseWriter }

func (d deadlineWriter) Write(data []byte) (int, error) {
	extendDeadline(d.w)
	return d.w.Write(data)
}
