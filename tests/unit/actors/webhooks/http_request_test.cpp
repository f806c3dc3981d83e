#include "actors/basics/http_client/host_memory.hpp"
#include "actors/http/webhooks/client/destinations.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::webhooks {

using namespace outbound;

TEST(url_test, reads_what_operators_write) {
  auto x = *parse_url("https://me:p%40s%@[::1]:8443?a=b@c#d");
  EXPECT_EQ(x.origin(), "https://[::1]:8443");
  EXPECT_EQ(x.host, "::1");
  EXPECT_EQ(x.target, "/?a=b@c");
  EXPECT_EQ(x.credentials, "me:p@s%");
  EXPECT_EQ(parse_url("http://tgo_api/a")->origin(), "http://tgo_api:80");
  EXPECT_EQ(parse_url("https://[::1]")->port, 443);
  for (auto wrong :
       {"", "h:6979", "ftp://h", "http://", "http://h:0",
        "http://h:", "http://h:65536", "http://::1", "http://h/a\r\nB: c"})
    EXPECT_FALSE(parse_url(wrong)) << wrong;
}

TEST(destinations_test, has_the_events_in_focus_and_names_what_is_wrong) {
  option_values x;
  EXPECT_TRUE(destinations::of(x)->empty());
  x.webhook.http_addr = x.webhook.agent_http_addr = "http://h/?key=1";
  EXPECT_EQ(destinations::of(x)->urls[index_of(hook::agent)]->target,
            "/?key=1&event=msg.notify");
  EXPECT_FALSE(destinations::of(x)->has(hook::edited));
  EXPECT_FALSE(destinations::of(x)->has(hook::deleted));
  x.webhook.focus_events = "msg.deleted";
  EXPECT_FALSE(destinations::of(x)->has(hook::edited));
  EXPECT_EQ(destinations::of(x)->urls[index_of(hook::deleted)]->target,
            "/?key=1&event=msg.deleted");
  x.webhook.focus_events = "msg.stream, msg.offline";
  EXPECT_TRUE(destinations::of(x)->has(hook::offline));
  EXPECT_TRUE(destinations::of(x)->has(hook::notify)) << "for the presses";
  EXPECT_TRUE(destinations::of(x)->has(hook::agent));
  EXPECT_FALSE(notifies_all_messages(x));
  x.datasource.addr = "me:secret@h";
  EXPECT_EQ(destinations::of(x).error(),
            "datasource.addr must begin with http:// or https://");
  x.webhook.focus_events = "msg.ofline";
  EXPECT_TRUE(destinations::of(x).error().starts_with("webhook.focus-events"));
}

TEST(response_test, takes_every_2xx_status_for_a_success) {
  for (auto status : {200U, 201U, 202U, 204U, 299U})
    EXPECT_TRUE(response{status}.taken()) << status;
  for (auto status : {0U, 199U, 300U, 307U, 404U, 500U})
    EXPECT_FALSE(response{status}.taken()) << status;
}

TEST(redirect_test, follows_307_and_308_within_the_origin_up_to_a_limit) {
  http_request request{*parse_url("https://me:pw@host/a")};
  for (unsigned i = 0; i < http_request::redirects_max; ++i) {
    response x{.status = 307 + i % 2, .location = "https://x@HOST:443/b?c"};
    EXPECT_TRUE(follow_redirect(request, x));
  }
  EXPECT_EQ(request.to.target, "/b?c");
  EXPECT_EQ(request.to.credentials, "me:pw");
  response x{.status = 307, .location = "https://host/b"};
  EXPECT_FALSE(follow_redirect(request, x));
  EXPECT_EQ(x.failure,
            "a redirect to https://host:443 after too many other redirects");
}

TEST(redirect_test, names_only_the_origin_of_any_other_redirect) {
  const std::tuple<unsigned, std::string, std::string> rows[]
    = {{301, "https://host/secret", "to https://host:443. Only 307"},
       {302, "https://host/?secret", "to https://host:443. Only 307"},
       {307, "http://host:443/", "to http://host:443, which is another"},
       {307, "https://host:444/", "to https://host:444, which is another"},
       {308, "https://host:secret@b/", "to https://b:443, which is another"},
       {308, "file:///secret", "without a valid"},
       {307, "", "without a valid"}};
  for (const auto& [status, location, words] : rows) {
    http_request request{*parse_url("https://host/a")};
    response x{.status = status, .location = location};
    EXPECT_FALSE(follow_redirect(request, x)) << location;
    EXPECT_TRUE(x.failure.starts_with("a redirect " + words)) << x.failure;
    EXPECT_EQ(x.failure.find("secret"), std::string::npos) << x.failure;
  }
}

TEST(host_memory_test, slows_down_lookups_only_while_they_time_out) {
  host_memory x;
  EXPECT_TRUE(x.admit_lookup(5) && x.admit_lookup(5));
  x.on_lookup_abandoned();
  EXPECT_TRUE(x.admit_lookup(5));
  x.on_lookup_abandoned();
  EXPECT_FALSE(x.admit_lookup(host_memory::lookup_pause_ms));
  EXPECT_TRUE(x.admit_lookup(host_memory::lookup_pause_ms + 5));
  x.on_lookup_finished();
  EXPECT_TRUE(x.admit_lookup(host_memory::lookup_pause_ms + 5));
}

TEST(host_memory_test, avoids_a_failed_address_until_the_others_fail) {
  host_memory x;
  x.avoid("a");
  EXPECT_TRUE(x.avoids("a"));
  EXPECT_FALSE(x.avoids("b"));
  x.on_unreachable();
  EXPECT_FALSE(x.avoids("a"));
  for (std::size_t i = 0; i <= host_memory::addresses_max; ++i)
    x.avoid(std::to_string(i));
  EXPECT_FALSE(x.avoids("0"));
}

} // namespace jindou::actors::webhooks
