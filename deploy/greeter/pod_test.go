//go:build linux

package main

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/server/v3/etcdmain"
	corev1 "k8s.io/api/core/v1"
)

// programVariable names the container that a child process of the test runs in place of the tests.
const programVariable = "GREETER_TEST_CONTAINER"

// secretValue is the value of all secrets in environment variables.
const secretValue = "secret"

// TestMain also runs the containers of the pods, which are child processes of the test.
func TestMain(m *testing.M) {
	switch os.Getenv(programVariable) {
	case "node":
		main()
	case "etcd":
		etcdmain.Main(os.Args)
	default:
		os.Exit(m.Run())
	}
}

// pod is a pod whose only container is a process on this machine. The test treats it as the kubelet treats a real pod.
type pod struct {
	c         *cluster
	endpoints *endpoints
	name, ip  string
	spec      *corev1.PodSpec
	container *corev1.Container
	ports     map[string]string
	cmd       *exec.Cmd
	exited    chan struct{} // closed when the process has ended
	unwatch   context.CancelFunc
	unwatched chan struct{} // closed when the probes have ended
}

// start starts a pod of a controller. It replaces addresses and folders that exist only in Kubernetes.
func (c *cluster) start(controller, name, ip string) *pod {
	c.t.Helper()
	template := c.manifests.templates()[controller]
	p := &pod{c: c, endpoints: c.services[controller], name: name, ip: ip, spec: &template.Spec,
		container: &template.Spec.Containers[0],
		ports:     ports(template), exited: make(chan struct{}), unwatched: make(chan struct{})}
	program, err := os.Executable()
	if err != nil {
		c.t.Fatal(err)
	}
	p.cmd = exec.Command(program, p.args()...)
	p.cmd.Env = append(os.Environ(), programVariable+"="+p.container.Name)
	for _, v := range p.container.Env {
		switch {
		case v.ValueFrom == nil:
			p.cmd.Env = append(p.cmd.Env, v.Name+"="+v.Value)
		case v.ValueFrom.SecretKeyRef != nil:
			p.cmd.Env = append(p.cmd.Env, v.Name+"="+secretValue+v.ValueFrom.SecretKeyRef.Key)
		}
	}
	p.cmd.Stderr = c.log(name)
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := p.cmd.Start(); err != nil {
		c.t.Fatal(err)
	}
	go func() {
		defer close(p.exited)
		_ = p.cmd.Wait() // terminate checks the result
	}()
	var watching context.Context
	watching, p.unwatch = context.WithCancel(context.Background())
	go p.watch(watching)
	c.t.Cleanup(func() {
		p.unwatch()
		<-p.unwatched
		_ = p.cmd.Process.Kill() // the process may have ended
		<-p.exited
	})
	return p
}

// args returns the arguments of the process.
func (p *pod) args() []string {
	replace := []string{"$(POD_NAME)", p.name, "$(POD_IP)", p.ip}
	for _, mount := range p.container.VolumeMounts {
		replace = append(replace, mount.MountPath, p.c.volume(p, mount.Name))
	}
	// All pods share the network of this machine. So a pod listens only on its own address.
	inner := strings.NewReplacer(append(replace, "0.0.0.0", p.ip, "=:", "="+p.ip+":")...)
	args := make([]string, len(p.container.Args))
	for i, arg := range p.container.Args {
		args[i] = p.c.hosts.Replace(inner.Replace(arg))
	}
	return args
}

// watch runs the probes until ctx ends.
func (p *pod) watch(ctx context.Context) {
	defer close(p.unwatched)
	for failures := 0; !p.succeeds(ctx, p.container.StartupProbe); {
		failures++
		if failures == int(p.container.StartupProbe.FailureThreshold) {
			p.c.t.Errorf("%s did not start in time", p.name)
			return
		}
		if !pause(ctx, seconds(p.container.StartupProbe.PeriodSeconds)) {
			return
		}
	}
	ready := p.container.ReadinessProbe
	live := p.container.LivenessProbe
	readiness := time.NewTicker(seconds(ready.PeriodSeconds))
	liveness := time.NewTicker(seconds(live.PeriodSeconds))
	defer readiness.Stop()
	defer liveness.Stop()
	p.endpoints.observe(p, p.succeeds(ctx, ready))
	for notReady, dead := 0, 0; ; {
		select {
		case <-readiness.C:
			notReady++
			if p.succeeds(ctx, ready) {
				notReady = 0
			}
			if ctx.Err() == nil && (notReady == 0 || notReady >= int(ready.FailureThreshold)) {
				p.endpoints.observe(p, notReady == 0)
			}
		case <-liveness.C:
			dead++
			if p.succeeds(ctx, live) {
				dead = 0
			}
			if ctx.Err() == nil && dead == int(live.FailureThreshold) {
				p.c.t.Errorf("Kubernetes would restart %s", p.name)
			}
		case <-ctx.Done():
			return
		}
	}
}

// succeeds reports whether a probe succeeds now.
func (p *pod) succeeds(ctx context.Context, probe *corev1.Probe) bool {
	ctx, cancel := context.WithTimeout(ctx, seconds(max(probe.TimeoutSeconds, 1)))
	defer cancel()
	scheme := cmp.Or(strings.ToLower(string(probe.HTTPGet.Scheme)), "http")
	address := net.JoinHostPort(p.ip, p.ports[probe.HTTPGet.Port.String()])
	url := fmt.Sprintf("%s://%s%s", scheme, address, probe.HTTPGet.Path)
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		p.c.t.Error(err)
		return false
	}
	response, err := p.c.prober.Do(request)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	return response.StatusCode == http.StatusOK
}

// terminate ends the pod: after preStop with SIGTERM, and after the grace period with SIGKILL, which is an error here.
func (p *pod) terminate() {
	p.unwatch()
	<-p.unwatched
	p.endpoints.observe(p, false)
	grace := seconds(int32(*p.spec.TerminationGracePeriodSeconds))
	if p.container.Lifecycle != nil {
		preStop := seconds(int32(p.container.Lifecycle.PreStop.Sleep.Seconds))
		pause(p.c.t.Context(), preStop/hurry)
		grace -= preStop
	}
	began := time.Now()
	if err := p.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		p.c.t.Errorf("%s has stopped by itself: %v", p.name, err)
		return
	}
	limit := time.NewTimer(grace)
	defer limit.Stop()
	select {
	case <-p.exited:
		p.c.t.Logf("%s ended %v after SIGTERM: %v", p.name, time.Since(began).Round(time.Millisecond), p.cmd.ProcessState)
	case <-limit.C:
		p.c.t.Errorf("Kubernetes would kill %s %v after SIGTERM", p.name, grace)
	}
}

func seconds(n int32) time.Duration { return time.Duration(n) * time.Second }

// pause waits, and returns false if ctx ends first.
func pause(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}
