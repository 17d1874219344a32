//go:build slow

package doctor

import "testing"

func TestNamesOfHomes(t *testing.T) {
	const (
		head = `package shop; import ("context"; "fmt"; "net/http"; "net/url"; "path"; "strings"; "x/pb"; "x/pbcajun"); ` +
			`import "github.com/cajun-go/cajun"; `
		web = "func serve(w http.ResponseWriter, r *http.Request) { "
	)
	options := map[string]string{newPidOf("Tenant"): "tenant", newPidOf("Invoice"): "tenant", newPidOf("Company"): "tenant"}
	for code, want := range map[string]string{
		handler + `pbcajun.NewTenantPid(s.self, r.GetName()).Open(ctx, r)`:                                        `takes r.Name as the name of a home`,
		handler + `pbcajun.NewInvoicePid(s.self, r.Name + "/" + r.Sort)`:                                          `a part of the tenant "acme"`,
		handler + `key := fmt.Sprintf("%s/%d", r.Name, r.N); pbcajun.NewInvoicePid(s.self, key)`:                  "r.Name",
		handler + `n := strings.ToLower(r.Name); pbcajun.NewInvoicePid(s.self, path.Join(n, "a"))`:                "r.Name",
		handler + `pbcajun.NewCompanyPid(s.self, s.self.Home()); pbcajun.NewCompanyPid(s.self, r.Name)`:           "r.Name",
		handler + `if len(r.Name) > 9 { return nil, nil }; pbcajun.NewTenantPid(s.self, r.Name)`:                  "r.Name",
		web + `pbcajun.NewTenantPid(node, r.FormValue("name"))`:                                                   `r.FormValue("name")`,
		web + `t := r.PathValue("t"); pbcajun.NewInvoicePid(node, t + "/1")`:                                      `r.PathValue("t")`,
		web + `pbcajun.NewTenantPid(node, r.URL.Query().Get("t"))`:                                                `r.URL.Query().Get("t")`,
		web + `t := r.PathValue("t"); if !isName(t) { return }; pbcajun.NewTenantPid(node, t)`:                    "",
		web + `pbcajun.NewTenantPid(node, url.PathEscape(r.PathValue("t")))`:                                      "",
		handler + `if strings.Contains(r.Name, "/") { return }; pbcajun.NewTenantPid(s.self, r.GetName())`:        "",
		web + `q := r.URL.Query(); pbcajun.NewTenantPid(node, q.Get("t"))`:                                        `r.URL.Query().Get("t")`,
		handler + `pbcajun.NewInvoicePid(s.self, strings.Join([]string{r.Name, "1"}, "/"))`:                       "r.Name",
		handler + `if r == nil || r.Name == "" { return }; pbcajun.NewTenantPid(s.self, r.Name)`:                  "r.Name",
		`import "x/v1"; func (s *shop) A(c C, r *xv1.R) { pbcajun.NewTenantPid(s.self, r.Name)`:                   "r.Name",
		web + `if isName(r.FormValue("t")) { pbcajun.NewTenantPid(node, r.FormValue("t")) }`:                      "",
		handler + `if r.Name != user.Tenant { return }; pbcajun.NewTenantPid(s.self, r.Name)`:                     "",
		handler + `if tenants[r.Name] { pbcajun.NewTenantPid(s.self, r.Name) }`:                                   "",
		handler + `switch r.Name { case "a", "b": pbcajun.NewTenantPid(s.self, r.Name) }`:                         "",
		handler + `s.names = append(s.names, r.Name); pbcajun.NewTenantPid(s.self, r.Name)`:                       "r.Name",
		handler + `ctx = cajun.WithIdempotencyKey(ctx, r.Name); pbcajun.NewTenantPid(s.self, r.Name)`:             "r.Name",
		handler + `s.tenants[r.Name] = true; pbcajun.NewTenantPid(s.self, r.Name)`:                                "r.Name",
		handler + `s.count[r.Name]++; s.m[r.Name] = append(s.m[r.Name], 1); pbcajun.NewTenantPid(s.self, r.Name)`: "r.Name",
		handler + `if validate(r) == nil { pbcajun.NewTenantPid(s.self, r.Name) }`:                                "",
		handler + `if r.Validate() == nil { pbcajun.NewTenantPid(s.self, r.Name) }`:                               "",
		handler + `pbcajun.NewInvoicePid(s.self, r.Name); pbcajun.NewAccountPid(s.self, r.Name + "/1")`:           "",
		handler + `pbcajun.NewInvoicePid(s.self, s.self.Home() + "/" + r.Name)`:                                   "",
		handler + `pbcajun.NewInvoicePid(s.self, fmt.Sprintf("%v/%s", r.N, r.Name)); pbcajun.NewTenantPid()`:      "",
	} {
		p := &project{generated: []generatedFile{{text: ") GetName() string {) GetSort() string {"}}}
		file := goFile{"a.go", head + code + "\n}"}
		p.addCode(file)
		if len(parseFiles([]goFile{file})) == 0 {
			t.Fatalf("syntax error in %s", code)
		}
		wantHint(t, code, checkHomes(p, options), want)
	}
}
