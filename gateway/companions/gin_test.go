package companions

import (
	"context"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/gin-gonic/gin"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// TestSocketUnderGin mounts a gateway in Gin, whose ResponseWriter holds the status back.
func TestSocketUnderGin(t *testing.T) {
	store := memmeta.New()
	defer store.Close()
	node, err := cajun.Start(t.Context(), cajun.WithMetadata(store))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()

	gin.SetMode(gin.TestMode)
	router := gin.New()
	router.Any("/*path", gin.WrapH(gateway.NewHandler(node, gateway.WithSocket())))
	server := httptest.NewServer(router)
	defer server.Close()

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	conn, _, err := websocket.Dial(ctx, server.URL+"/cajun/socket", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.CloseNow()

	if err := conn.Write(ctx, websocket.MessageText, []byte(`{"type":"headers"}`)); err != nil {
		t.Fatal(err)
	}
	if _, frame, err := conn.Read(ctx); err != nil || string(frame) != "{}" {
		t.Errorf("got %q and %v, want a heartbeat", frame, err)
	}
}
