#include "configs/src/options.hpp"

#include <gtest/gtest.h>

using namespace jindou::configs;
using namespace std::chrono_literals;

namespace {

/// The key that validate blames, or "" if all is well.
std::string blamed(const options& x) {
  auto verdict = validate(x);
  return verdict ? "" : verdict.error().key;
}

} // namespace

TEST(options_test, accepts_the_defaults) {
  EXPECT_EQ(blamed(options{}), "");
}

TEST(options_test, listens_on_loopback_only_until_told_otherwise) {
  options x;
  for (auto addr :
       {x.gateway.tcp_addr, x.gateway.ws_addr, x.http.addr, x.monitor.addr})
    EXPECT_EQ(addr.rfind("127.0.0.1:", 0), 0u) << addr;
}

TEST(options_test, lets_client_ports_leave_loopback) {
  options x;
  x.gateway.tcp_addr = "0.0.0.0:5100";
  x.gateway.ws_addr = "[::]:5200";
  x.http.addr = "10.0.0.1:5001";
  EXPECT_EQ(blamed(x), "");
}

TEST(options_test, refuses_an_address_that_is_none) {
  for (auto member : {&jindou::option_sections::gateway::tcp_addr,
                      &jindou::option_sections::gateway::ws_addr}) {
    options x;
    x.gateway.*member = "5100";
    EXPECT_NE(blamed(x), "");
  }
  options x;
  x.http.addr = "5001";
  EXPECT_EQ(blamed(x), "http.addr");
  x = {};
  x.monitor.addr = "5300";
  EXPECT_EQ(blamed(x), "monitor.addr");
}

TEST(options_test, needs_certificate_and_key_for_tls) {
  for (auto member : {&jindou::option_sections::gateway::tls_addr,
                      &jindou::option_sections::gateway::wss_addr}) {
    options x;
    x.gateway.*member = "5210";
    EXPECT_NE(blamed(x), "");
    x.gateway.*member = "0.0.0.0:5210";
    EXPECT_EQ(blamed(x), "gateway.tls-cert-file");
    x.gateway.tls_cert_file = "cert.pem";
    EXPECT_EQ(blamed(x), "gateway.tls-key-file");
    x.gateway.tls_key_file = "key.pem";
    EXPECT_EQ(blamed(x), "");
    x.gateway.*member = x.gateway.tcp_addr;
    EXPECT_NE(blamed(x), "");
  }
}

TEST(options_test, needs_tls_for_a_shell_from_elsewhere) {
  options x;
  x.inspection.addr = "0.0.0.0:5301";
  EXPECT_EQ(blamed(x), "inspection.cert-file");
  x.inspection.cert_file = "cert.pem";
  EXPECT_EQ(blamed(x), "inspection.key-file");
  x.inspection.key_file = "key.pem";
  EXPECT_EQ(blamed(x), "inspection.ca-file");
  x.inspection.ca_file = "ca.pem";
  EXPECT_EQ(blamed(x), "");
  for (auto* here : {"127.0.0.1:5301", "[::1]:0", ""}) {
    x.inspection = {};
    x.inspection.addr = here;
    EXPECT_EQ(blamed(x), "") << here;
  }
  x.inspection.addr = "5301";
  EXPECT_EQ(blamed(x), "inspection.addr");
}

TEST(options_test, needs_a_plain_url_and_an_access_key_for_a_bucket) {
  options x;
  x.files.bucket_url = "s3.example/chat";
  EXPECT_EQ(blamed(x), "files.bucket-url");
  x.files.bucket_url = "https://s3.example/chat";
  EXPECT_EQ(blamed(x), "files.access-key-id");
  x.files.access_key_id = "id";
  EXPECT_EQ(blamed(x), "files.secret-access-key");
  x.files.secret_access_key = "s";
  EXPECT_EQ(blamed(x), "");
}

TEST(options_test, needs_plain_urls_for_files) {
  options x;
  x.files.public_url = "chat.example/files";
  EXPECT_EQ(blamed(x), "files.public-url");
  x.files.public_url = "https://chat.example/files/";
  x.files.delete_url = "https://s3.example/chat?a";
  EXPECT_EQ(blamed(x), "files.delete-url");
  x.files.delete_url = "https://s3.example/chat";
  EXPECT_EQ(blamed(x), "");
}

TEST(options_test, needs_a_folder_of_its_own_for_files) {
  options x;
  x.node.data_dir = "/srv/chat/data";
  x.backup.dir = "/mnt/backups";
  for (const auto* dir : {".", "a/..", "..", "/", "/srv/chat/", "/mnt"}) {
    x.files.dir = dir;
    EXPECT_EQ(blamed(x), "files.dir") << dir;
  }
  for (const auto* dir : {"files", "../dat", "/mnt/files"}) {
    x.files.dir = dir;
    EXPECT_EQ(blamed(x), "") << dir;
  }
}

TEST(options_test, rejects_files_on_the_disk_of_a_cluster_member) {
  options x;
  x.files.dir = "files";
  x.cluster.id = "c";
  x.cluster.members = "1@127.0.0.1:5401";
  EXPECT_EQ(blamed(x), "");
  x.cluster.members += ",2@127.0.0.1:5402,3@127.0.0.1:5403";
  EXPECT_EQ(blamed(x), "files.dir");
  x.files.bucket_url = "https://s3.example/chat";
  x.files.access_key_id = x.files.secret_access_key = "a";
  EXPECT_EQ(blamed(x), "");
}

TEST(options_test, starts_with_the_ports_of_an_older_file) {
  options x;
  x.http.addr = x.inspection.addr;
  EXPECT_EQ(blamed(x), "");
}

TEST(options_test, refuses_two_listeners_at_one_address) {
  options x;
  x.http.addr = x.gateway.ws_addr;
  EXPECT_EQ(blamed(x), "http.addr");
}

TEST(options_test, lets_the_system_choose_several_ports) {
  options x;
  x.gateway.tcp_addr = "127.0.0.1:0";
  x.gateway.ws_addr = "127.0.0.1:0";
  x.http.addr = "127.0.0.1:0";
  EXPECT_EQ(blamed(x), "");
}

TEST(options_test, refuses_times_that_contradict_each_other) {
  options x;
  x.gateway.first_frame_time = 5s;
  EXPECT_EQ(blamed(x), "gateway.first-frame-time");
  x = {};
  x.message_retry.interval = 1s;
  EXPECT_EQ(blamed(x), "message-retry.scan-interval");
  x = {};
  x.storage.cut_age = 31s;
  EXPECT_EQ(blamed(x), "storage.cut-age");
}

TEST(options_test, refuses_a_duplicate_window_that_is_no_power_of_two) {
  options x;
  x.storage.dedupe_records = 100'000;
  EXPECT_EQ(blamed(x), "storage.dedupe-records");
}
