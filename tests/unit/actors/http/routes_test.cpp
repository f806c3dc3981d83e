#include "actors/http/api/demo/demo_page.hpp"
#include "actors/http/api/routes.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <nlohmann/json.hpp>

#include <filesystem>
#include <fstream>
#include <set>
#include <string>
#include <utility>

using namespace jindou;
using namespace jindou::actors::http;
using namespace jindou::actors::http::test;

namespace {

class routes_test : public http_fixture {
protected:
  /// A folder with a page, removed at the end.
  void write_page() {
    folder = std::filesystem::path{testing::TempDir()}
             / ("jindou_demo_" + std::to_string(getpid()));
    std::filesystem::create_directories(folder / "sub");
    std::ofstream{folder / "index.html"} << "<p>page</p>";
    std::ofstream{folder / "app.js"} << "run()";
    std::ofstream{folder / "secret.conf"} << "password";
    std::ofstream{folder / "sub" / "deep.js"} << "deep()";
    options.demo_folder = folder;
  }

  ~routes_test() override {
    if (!folder.empty())
      std::filesystem::remove_all(folder);
  }

  response without_token(std::string_view method, std::string_view target) {
    return raw(text(method, target, "", ""));
  }

  std::filesystem::path folder;
};

} // namespace

TEST_F(routes_test, lists_every_endpoint_once) {
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (const auto& x : routes()) {
    EXPECT_TRUE(seen.emplace(x.method, x.path).second) << x.path;
    EXPECT_TRUE(x.handler.with_caller || x.handler.plain) << x.path;
  }
}

TEST_F(routes_test, describes_the_endpoints_of_the_api_port_and_no_others) {
  auto paths = nlohmann::json::parse(get("/docs/openapi.json").body)["paths"];
  for (const auto& x : routes()) {
    if (x.who == actors::http::access::operation)
      continue;
    auto& methods = paths[std::string{x.path}];
    auto method = x.method == "GET" ? "get" : "post";
    ASSERT_TRUE(methods.contains(method)) << x.path;
    EXPECT_EQ(methods[method].contains("security"),
              x.who == actors::http::access::open
                || x.who == actors::http::access::open_monitor)
      << x.path;
    methods.erase(method);
  }
  for (const auto& left : paths)
    EXPECT_TRUE(left.empty()) << left.dump();
}

TEST_F(routes_test, describes_the_calls_and_fields_that_users_have) {
  using nlohmann::json;
  auto paths = json::parse(get("/docs/client-openapi.json").body)["paths"];
  for (const auto& x : routes()) {
    if (!x.users)
      continue;
    const std::string path{x.user_path};
    ASSERT_TRUE(paths.contains(path)) << path;
    const auto fields = paths[path]["post"]["requestBody"]["content"]
                             ["application/json"]["schema"]["properties"];
    EXPECT_EQ(fields.size(), x.users->fields.size()) << path;
    for (const auto& field : x.users->fields)
      EXPECT_TRUE(fields.contains(field.name)) << path << ' ' << field.name;
    // A row that lets a user name a channel must say how it is checked.
    EXPECT_EQ(fields.contains("channel_id") && path != "/message/readed",
              x.users->action != policy::action::own_data
                && x.users->action != policy::action::create_group)
      << path;
    paths.erase(path);
  }
  EXPECT_TRUE(paths.empty()) << paths.dump();
}

TEST_F(routes_test, asks_for_the_token_everywhere_but_where_it_is_open) {
  std::set<std::string_view> open{"/health", "/healthz", "/readyz", "/route"};
  for (const auto& x : routes()) {
    auto got = without_token(x.method, x.path); // the other port has /backup
    EXPECT_EQ(got.status == 401, !open.contains(x.path)) << x.path;
    if (got.status == 401) {
      EXPECT_NE(got.body.find("'token' is missing"), std::string::npos);
    }
  }
  EXPECT_EQ(without_token("GET", "/nowhere").status, 401u);
}

TEST_F(routes_test, refuses_a_token_that_differs) {
  for (auto token : {"secre", "secret1", "Secret", "", "x"}) {
    auto fields = "token: " + std::string{token} + "\r\n";
    EXPECT_EQ(raw(text("POST", "/route/batch", "[]", fields)).status, 401u)
      << token;
  }
  EXPECT_EQ(post("/route/batch", "[]").status, 200u);
}

TEST_F(routes_test, asks_nobody_if_there_is_no_manager_token) {
  options.manager_token.clear();
  EXPECT_EQ(raw(text("POST", "/route/batch", "[]", "")).status, 200u);
}

TEST_F(routes_test, answers_unknown_paths_and_methods_with_404) {
  EXPECT_EQ(get("/nowhere").status, 404u);
  EXPECT_EQ(get("/nowhere").body, "404 page not found");
  EXPECT_EQ(get("/route/batch").status, 404u);
  EXPECT_EQ(get("/health//").status, 404u);
  EXPECT_EQ(get("//health").status, 404u);
  EXPECT_EQ(get("/HEALTH").status, 404u);
}

TEST_F(routes_test, takes_a_slash_at_the_end_of_a_path) {
  EXPECT_EQ(get("/health/").status, 200u);
  EXPECT_EQ(post("/route/batch/", R"(["a"])").status, 200u);
  EXPECT_EQ(raw(text("POST", "/route/batch/", "[]", "")).status, 401u);
  EXPECT_EQ(get("/").status, 404u);
}

TEST_F(routes_test, answers_a_preflight_of_who_has_no_token_yet) {
  auto got = without_token("OPTIONS", "/channel");
  EXPECT_EQ(got.status, 204u);
  for (std::string_view line :
       {"Access-Control-Allow-Origin: *\r\n",
        "Access-Control-Allow-Credentials: true\r\n",
        "Access-Control-Allow-Methods: POST, OPTIONS, GET, PUT, DELETE, "
        "PATCH\r\n"})
    EXPECT_NE(got.head.find(line), std::string::npos) << line;
  auto at = got.head.find("Access-Control-Allow-Headers: ");
  ASSERT_NE(at, std::string::npos);
  auto allowed = got.head.substr(at, got.head.find("\r\n", at) - at) + ",";
  for (std::string_view name : {"Content-Type", "token", "appid", "sign",
                                "noncestr", "timestamp", "X-CSRF-Token"})
    EXPECT_NE(allowed.find(" " + std::string{name} + ","), std::string::npos)
      << name;
}

TEST_F(routes_test, allows_other_origins_to_read_answers) {
  auto open = [](const response& x) {
    return x.head.find("\r\nAccess-Control-Allow-Origin: *\r\n")
           != std::string::npos;
  };
  EXPECT_TRUE(open(get("/health")));
  EXPECT_TRUE(open(get("/nowhere")));
  EXPECT_TRUE(open(without_token("POST", "/channel"))) << "a refusal";
}

TEST_F(routes_test, says_whether_the_node_is_ready) {
  auto reason = std::make_shared<std::string>();
  options.node.ready = [reason] { return *reason; };
  options.node.healthy = options.node.ready;
  EXPECT_EQ(get("/readyz").status, 200u);
  EXPECT_EQ(get("/readyz").body, R"({"status":"ready","ready":true})");
  EXPECT_EQ(get("/health").body, R"({"status":"ok"})");
  *reason = "no_leader";
  EXPECT_EQ(get("/readyz").status, 503u);
  EXPECT_EQ(get("/readyz").body,
            R"({"status":"not ready","reason":"no_leader","ready":false})");
  EXPECT_EQ(get("/health").status, 500u);
  EXPECT_EQ(get("/health").body, R"({"status":"error","message":"no_leader"})");
  EXPECT_EQ(get("/healthz").status, 200u);
}

TEST_F(routes_test, calls_a_node_with_a_full_disk_healthy_but_not_ready) {
  options.node.ready = [] { return std::string{"disk-full"}; };
  options.node.healthy = [] { return std::string{}; };
  EXPECT_EQ(get("/readyz").status, 503u);
  EXPECT_EQ(get("/health").status, 200u);
}

TEST_F(routes_test, makes_backups_for_the_manager_on_the_monitor_port) {
  auto asked = std::make_shared<std::string>();
  options.node.begin_backup
    = [asked](const std::string& dir, const auto& why_not) {
        *asked = dir;
        if (dir == "/second")
          why_not->answer(std::string{"a backup into /b is under way"});
        else if (dir != "/dropped")
          why_not->answer(std::string{dir == "/full" ? "no room" : ""});
      };
  options.node.backup_state = [] { return std::string{R"({"state":"done"})"}; };
  auto ask = [this](std::string_view method, std::string_view body,
                    std::string_view token) {
    raw_client client{monitor()};
    client.write(
      text(method, "/backup", body, "token: " + std::string{token} + "\r\n"));
    return client.read();
  };
  EXPECT_EQ(ask("POST", R"({"dir":"/b"})", "wrong").status, 401u);
  EXPECT_EQ(ask("GET", "", "").status, 401u);
  EXPECT_EQ(*asked, "");
  EXPECT_EQ(ask("POST", R"({"dir":"/b"})", "secret").status, 200u);
  EXPECT_EQ(*asked, "/b");
  auto refused = ask("POST", R"({"dir":"/full"})", "secret");
  EXPECT_EQ(refused.status, 400u);
  EXPECT_EQ(refused.body,
            R"({"msg":"no room","status":400,"outcome":"final"})");
  EXPECT_EQ(ask("POST", R"({"dir":"/dropped"})", "secret").body,
            R"({"msg":"the service `backups` did not respond","status":400,)"
            R"("outcome":"unknown"})");
  EXPECT_EQ(ask("POST", R"({"dir":"/second"})", "secret").body,
            R"({"msg":"a backup into /b is under way","status":400,)"
            R"("outcome":"not_done"})");
  EXPECT_EQ(ask("POST", "{", "secret").status, 400u);
  EXPECT_EQ(ask("GET", "", "secret").body, R"({"state":"done"})");
  EXPECT_EQ(post("/backup", R"({"dir":"/b"})").status, 404u);
}

TEST_F(routes_test, made_backups_for_anybody_if_the_api_needed_no_token) {
  options.manager_token = "";
  options.operation_token = "operator";
  options.node.backup_state = [] { return std::string{"{}"}; };
  auto status = [this](std::string_view method, std::string_view path,
                       const std::string& fields) {
    raw_client client{monitor()};
    client.write(text(method, path, "", fields));
    return client.read().status;
  };
  EXPECT_EQ(status("POST", "/backup", ""), 401u);
  EXPECT_EQ(status("POST", "/backup/", "token: wrong\r\n"), 401u);
  EXPECT_EQ(status("GET", "/backup", ""), 401u);
  EXPECT_EQ(status("GET", "/backup", "token: operator\r\n"), 200u);
  EXPECT_EQ(status("GET", "/healthz", ""), 200u);
  EXPECT_EQ(post("/route/batch", "[]").status, 200u);
}

TEST_F(routes_test, tells_clients_where_to_connect) {
  options.addresses
    = {"1.2.3.4:5100", "ws://1.2.3.4:5200", "", "10.0.0.1:5100"};
  EXPECT_EQ(get("/route?uid=u1").body,
            R"({"tcp_addr":"1.2.3.4:5100","ws_addr":"ws://1.2.3.4:5200",)"
            R"("wss_addr":""})");
  EXPECT_EQ(get("/route?intranet=1").body,
            R"({"tcp_addr":"10.0.0.1:5100","ws_addr":"","wss_addr":""})");
  EXPECT_EQ(post("/route/batch", R"(["a","b"])").body,
            R"([{"tcp_addr":"1.2.3.4:5100","ws_addr":"ws://1.2.3.4:5200",)"
            R"("wss_addr":"","uids":["a","b"]}])");
  EXPECT_EQ(post("/route/batch", R"({"a":1})").status, 400u);
}

TEST_F(routes_test, serves_monitoring_without_token_on_its_own_port) {
  auto ask = [this](std::string_view target) {
    raw_client client{monitor()};
    client.write(text("GET", target, "", ""));
    return client.read();
  };
  EXPECT_EQ(ask("/healthz").status, 200u);
  EXPECT_EQ(ask("/readyz").status, 200u);
  EXPECT_EQ(ask("/metrics").status, 200u);
  EXPECT_EQ(ask("/health").status, 404u);
  EXPECT_EQ(ask("/route").status, 404u);
  EXPECT_EQ(ask("/demo").status, 404u);
}

TEST_F(routes_test, serves_no_demo_page_by_default) {
  EXPECT_EQ(get("/demo").status, 404u);
}

TEST_F(routes_test, serves_the_demo_page_without_token) {
  write_page();
  for (auto path : {"/demo", "/demo/", "/demo/index.html"}) {
    auto got = without_token("GET", path);
    EXPECT_EQ(got.status, 200u) << path;
    EXPECT_EQ(got.body, "<p>page</p>");
    EXPECT_NE(got.head.find("Content-Type: text/html; charset=utf-8\r\n"),
              std::string::npos);
  }
  EXPECT_NE(get("/demo/app.js").head.find("text/javascript"),
            std::string::npos);
}

TEST_F(routes_test, lets_the_demo_page_connect_only_to_the_given_origins) {
  const auto policy
    = demo_policy({"https://a.example/client/?x", "../relative", "", "ws://b:1",
                   "ws://b:1/path", "wss://[::1]:2", "http://c; script-src *"});
  EXPECT_TRUE(
    policy.ends_with("; connect-src 'self' https://a.example ws://b:1 wss:"))
    << policy;
}

TEST_F(routes_test, serves_nothing_beside_the_demo_page) {
  write_page();
  for (auto path :
       {"/demo/secret.conf", "/demo/sub/deep.js", "/demo/../secret.conf",
        "/demo/%2e%2e/secret.conf", "/demo//etc/passwd", "/demo/..", "/demo/.",
        "/demo/sub", "/demo/index.html/", "/demo/\\..\\x", "/demo/none.js"})
    EXPECT_EQ(get(path).status, 404u) << path;
  EXPECT_EQ(get("/demoX").status, 404u);
}
