#include "actors/basics/net/public_addresses.hpp"
#include "actors/chat/push/service/providers/endpoint_rules.hpp"
#include "messages/options.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <gtest/gtest.h>

namespace jindou::actors::device_push::providers {

namespace {

bool reaches(const char* address, std::string_view exceptions = "") {
  const boost::asio::ip::tcp::endpoint x{boost::asio::ip::make_address(address),
                                         443};
  return may_reach(*x.data(), *address_list::parse(exceptions));
}

TEST(push_addresses_test, refuses_special_networks_and_multicast) {
  for (const auto* x :
       {"0.0.0.0",         "0.255.255.255",   "10.0.0.0",
        "10.255.255.255",  "100.64.0.0",      "100.127.255.255",
        "127.0.0.1",       "127.255.255.255", "169.254.0.0",
        "169.254.255.255", "172.16.0.0",      "172.31.255.255",
        "192.0.0.255",     "192.0.2.1",       "192.31.196.1",
        "192.52.193.1",    "192.88.99.1",     "192.168.255.255",
        "192.175.48.1",    "198.18.0.0",      "198.19.255.255",
        "198.51.100.1",    "203.0.113.1",     "224.0.0.0",
        "239.255.255.255", "240.0.0.0",       "255.255.255.255"})
    EXPECT_FALSE(reaches(x)) << x;
  for (const auto* x : {"::", "::1", "::11.0.0.1", "64:ff9b:1::b00:1", "100::1",
                        "2001::1", "2001:1ff::1", "2001:db8::1", "2002:b00:1::",
                        "2620:4f:8000::1", "3fff:fff::1", "5f00::1", "fc00::1",
                        "fdff::1", "fe80::1", "fec0::1", "ff02::1"})
    EXPECT_FALSE(reaches(x)) << x;
}

TEST(push_addresses_test, allows_the_public_neighbours_of_those_networks) {
  for (const auto* x :
       {"1.0.0.0",     "9.255.255.255",   "11.0.0.0",   "100.63.255.255",
        "100.128.0.0", "126.255.255.255", "128.0.0.0",  "169.253.255.255",
        "169.255.0.0", "172.15.255.255",  "172.32.0.0", "192.0.1.0",
        "192.169.0.0", "198.17.255.255",  "198.20.0.0", "223.255.255.255",
        "2001:200::1", "2001:db9::1",     "2003::1",    "3fff:1000::1"})
    EXPECT_TRUE(reaches(x)) << x;
}

TEST(push_addresses_test, judges_mapped_and_nat64_addresses_as_ipv4) {
  EXPECT_FALSE(reaches("::ffff:10.0.0.1"));
  EXPECT_FALSE(reaches("64:ff9b::127.0.0.1"));
  EXPECT_TRUE(reaches("::ffff:11.0.0.1"));
  EXPECT_TRUE(reaches("64:ff9b::11.0.0.1"));
}

TEST(push_addresses_test, allows_only_the_listed_exceptions) {
  constexpr auto list = "10.1.0.0/16, fd00::/8";
  for (const auto* x :
       {"10.1.2.3", "::ffff:10.1.2.3", "64:ff9b::10.1.2.3", "fd00::1"})
    EXPECT_TRUE(reaches(x, list)) << x;
  EXPECT_FALSE(reaches("10.2.0.0", list));
  EXPECT_FALSE(reaches("fc00::1", list));
}

TEST(endpoint_rules_test, allows_the_services_of_browsers_by_default) {
  const auto rules = *endpoint_rules::parse(option_values{}.push.web_hosts);
  for (const auto* x :
       {"https://fcm.googleapis.com/fcm/send/a:b", "https://jmt17.google.com/a",
        "https://updates.push.services.mozilla.com:443/wpush/v2/a",
        "https://Web.Push.Apple.com/a", "https://a.b.push.apple.com/a@b",
        "https://wns2-by3p.notify.windows.com/w/?token=a%2b"})
    EXPECT_TRUE(rules.check(x)) << x;
}

TEST(endpoint_rules_test, rejects_endpoints_that_only_resemble_a_host) {
  const auto rules = *endpoint_rules::parse("push.example, *.many.example");
  for (const auto* x : {"",
                        "push.example/a",
                        "http://push.example/a",
                        "http://push.example:443/a",
                        "https://push.example:8443/a",
                        "https://push.example/a#b",
                        "https://push.example/a#",
                        "https://u@push.example/a",
                        "https://@push.example/a",
                        "https://push.example@b.example/a",
                        "https://push.example.b.example/a",
                        "https://a.push.example/a",
                        "https://b.example/push.example",
                        "https://b.example?.many.example",
                        "https://b.example\\.many.example/",
                        "https://b.example%2f.many.example/",
                        "https://many.example/a",
                        "https://.many.example/a",
                        "https://a..many.example/a",
                        "https://toomany.example/a",
                        "https://push.example./a",
                        "https://push.example/a b",
                        "https://push.example/a\r\nb"})
    EXPECT_FALSE(rules.check(x)) << x;
}

TEST(endpoint_rules_test, reads_ports_and_rejects_other_stars) {
  const auto rules = *endpoint_rules::parse(" A.example:8443,[::1]:9,");
  EXPECT_TRUE(rules.check("https://a.example:8443/a"));
  EXPECT_TRUE(rules.check("https://[::1]:9/a"));
  EXPECT_FALSE(rules.check("https://a.example/a"));
  EXPECT_FALSE(endpoint_rules::parse("")->check("https://a.example/a"));
  for (const auto* x : {"*", "*.", "*:443", "*.*", "*a.example", "a.*.example",
                        "https://a.example", "a.example/b", "a.example:0"})
    EXPECT_FALSE(endpoint_rules::parse(x)) << x;
}

} // namespace

} // namespace jindou::actors::device_push::providers
