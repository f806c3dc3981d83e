#include "actors/basics/net/websocket/upgraded_socket.hpp"
#include "actors/http/api/routes.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <gtest/gtest.h>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cctype>
#include <fstream>
#include <future>
#include <optional>
#include <string>

namespace jindou::actors::http {

namespace {

class public_port_test : public test::http_fixture {
protected:
  public_port_test() {
    options.for_clients = true;
    options.demo_folder = folder.path();
    options.demo_secret = "secret";
    options.operation_token = "secret";
    std::ofstream{folder / "index.html"} << "<p>page</p>";
    options.adopt_socket = [this](upgraded_socket&& x) {
      adopted.set_value(std::move(x));
      return true;
    };
    auto config = jindou::test::edit(options.config);
    config->node.public_url = "https://example.com/chat";
    config->gateway.trusted_proxies = "127.0.0.1";
    config->client_api.calls_per_second = 0;
    config->demo.on = config->demo.data_on = config->demo.edits_on = true;
    config->demo.signer_urls = "http://manager:5001/demo/token";
  }

  ~public_port_test() override {
    listener.reset();
  }

  test::raw_client& client() {
    if (!client_) {
      listener = *serve_client_api(options);
      client_.emplace(listener->api_port());
    }
    return *client_;
  }

  /// Each request has another address, because the port slows down a flood.
  test::response ask(std::string_view method, std::string_view target) {
    ++asked_;
    client().write(text(method, target, method == "POST" ? "{}" : "",
                        fmt::format("token: secret\r\n"
                                    "Authorization: Bearer secret\r\n"
                                    "X-Forwarded-For: 10.0.{}.{}\r\n",
                                    asked_ / 256 % 256, asked_ % 256)));
    return client().read();
  }

  /// Only the client API has the field `code` in these responses.
  void expect_no_access(std::string_view method, const std::string& path) {
    auto capitals = path;
    std::ranges::transform(path, capitals.begin(), [](unsigned char x) {
      return static_cast<char>(std::toupper(x));
    });
    const auto encoded = fmt::format("/%{:02x}{}", path.at(1), path.substr(2));
    for (const std::string start :
         {"", "/", "/.", "/chat", "/chat/", "/client", "/chat/client", "/demo",
          "/demo/..", "/chat/demo/%2e%2e", "/client/..", "/socket/..",
          "/manager", "http://127.0.0.1:5001", "https://example.com/chat"})
      for (const auto& rest : {path, path + '/', capitals, encoded}) {
        const auto got = ask(method, start + rest);
        const auto is_of_users = find_user_route(path) != nullptr;
        ASSERT_TRUE(got.status == 404
                    || (is_of_users && got.status == 401 && method == "POST")
                    || (is_of_users && got.status == 405))
          << method << ' ' << start << rest << ": " << got.status;
        ASSERT_NE(got.body.find("\"code\":"), std::string::npos);
      }
  }

  static std::string upgrade(std::string_view target, std::string_view after) {
    return text("GET", target, after,
                "Connection: Upgrade\r\nUpgrade: websocket\r\n"
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
                "Sec-WebSocket-Version: 13\r\nX-Forwarded-For: 10.1.2.3\r\n");
  }

  jindou::test::temp_folder folder;
  std::promise<upgraded_socket> adopted;

private:
  std::optional<test::raw_client> client_;
  unsigned asked_ = 0;
};

} // namespace

TEST_F(public_port_test, has_no_call_of_the_manager_in_any_spelling) {
  for (const auto& x : routes())
    expect_no_access(x.method, std::string{x.path});
}

TEST_F(public_port_test, has_no_console_no_signer_and_no_alias) {
  for (const auto* path :
       {"/console", "/console/index.html", "/console/api/session",
        "/console/api/shell", "/web", "/demo/token", "/demo/chats",
        "/demo/edit", "/demo/history", "/demo/recall", "/demo/search",
        "/demo/updates"})
    for (const auto* method : {"GET", "POST"})
      expect_no_access(method, path);
  const auto setup = ask("GET", "/chat/demo/setup").body;
  for (const auto* part : {R"("signer_on":false)", R"("signer_urls":[])",
                           R"("data_on":false)", R"("edits_on":false)"})
    EXPECT_NE(setup.find(part), std::string::npos) << setup;
}

TEST_F(public_port_test, serves_the_page_with_its_policy) {
  const auto got = ask("GET", "/chat/demo/");
  EXPECT_EQ(got.body, "<p>page</p>");
  for (const auto* part : {"frame-ancestors 'none'", "nosniff", "no-referrer"})
    EXPECT_NE(got.head.find(part), std::string::npos) << part;
  EXPECT_EQ(got.head.find("Cache-Control"), got.head.rfind("Cache-Control"));
  EXPECT_NE(ask("GET", "/").head.find("\r\nLocation: /chat/demo/\r\n"),
            std::string::npos);
}

TEST_F(public_port_test, has_no_page_without_demo_on) {
  jindou::test::edit(options.config)->demo.on = false;
  for (const auto* path : {"/", "/demo/", "/demo/setup"})
    EXPECT_EQ(ask("GET", path).status, 404U) << path;
}

TEST_F(public_port_test, has_only_the_client_api_without_the_option) {
  jindou::test::edit(options.config)->node.public_url.clear();
  options.adopt_socket = nullptr;
  for (const auto* path : {"/", "/demo/", "/demo/setup", "/client/route"})
    EXPECT_EQ(ask("GET", path).status, 404U) << path;
  client().write(upgrade("/socket", ""));
  EXPECT_EQ(client().read().status, 404U);
}

TEST_F(public_port_test, passes_a_socket_on_with_the_bytes_that_it_has_read) {
  EXPECT_EQ(ask("GET", "/demo/").status, 200U);
  client().write(upgrade("/chat/socket?demo", "early"));
  const auto x = adopted.get_future().get();
  EXPECT_EQ(as_text(x.early), "early");
  EXPECT_EQ(x.upgrade.forwarded, "10.1.2.3");
  EXPECT_EQ(x.upgrade.target, "/chat/socket?demo");
  listener.reset(); // It neither waits for that socket nor closes it.
  const auto& response = x.upgrade.response;
  ASSERT_GT(::write(x.socket.get(), response.data(), response.size()), 0);
  EXPECT_EQ(client().read_head().status, 101U);
}

TEST_F(public_port_test, rejects_a_request_for_the_socket_without_an_upgrade) {
  EXPECT_EQ(ask("GET", "/socket").status, 400U);
}

} // namespace jindou::actors::http
