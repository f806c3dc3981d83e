#include "actors/chat/files/api/file_addresses.hpp"
#include "actors/chat/files/transfers/disk_files.hpp"
#include "actors/chat/files/transfers/file_folder.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>

// These tests need a short time limit, a low limit or a clock of their own.
// tests/e2e/api/disk_files.test.mjs has the others.

namespace jindou::actors::http {

namespace {

class file_transfer_test : public test::http_fixture {
protected:
  file_transfer_test() {
    EXPECT_NE(::mkdtemp(folder.data()), nullptr);
    EXPECT_FALSE(prepare_file_folder(folder));
    jindou::test::edit(options.config)->files.dir = folder;
    jindou::test::edit(options.config)->storage.free_bytes_min = 0;
    allow_transfers(1);
  }

  void allow_transfers(std::size_t most) {
    options.disk = std::make_shared<disk_files>(
      disk_files::parts{options.config, options.files, folder, "secret",
                        [this] { return now_ms.load(); }, most,
                        [this](const auto&...) { return may_store(); }});
  }

  waiting<result<bool>> may_store() const {
    co_return has_hold.load();
  }

  /// Returns a client whose upload the node has accepted so far.
  std::unique_ptr<test::raw_client> begin_upload(std::uint64_t size,
                                                 const std::string& more = "") {
    auto res = std::make_unique<test::raw_client>(client_port());
    res->write(put_head(size, "Expect: 100-continue\r\n" + more));
    EXPECT_EQ(res->read_head().status, 100U);
    return res;
  }

  ~file_transfer_test() override {
    listener.reset();
    std::filesystem::remove_all(folder);
  }

  std::uint16_t client_port() {
    options.for_clients = true;
    if (!listener)
      listener = *serve_client_api(options);
    return listener->api_port();
  }

  std::string put_head(std::uint64_t size, const std::string& more = "") const {
    return text(
      "PUT",
      upload_of({key, size, ""}, disk_location{"/files/", "secret"}, 0).url, "",
      "Content-Length: " + std::to_string(size) + "\r\n" + more);
  }

  test::response exchange(const std::string& bytes) {
    test::raw_client client{client_port()};
    client.write(bytes);
    return client.read();
  }

  bool has_drafts() const {
    return !std::filesystem::is_empty(folder + "/.incoming");
  }

  std::string folder = std::filesystem::temp_directory_path() / "jindou-XXXXXX";
  std::string key = std::string(32, 'a') + '/' + std::string(32, '0') + '/'
                    + std::string(32, 'c');
  std::atomic<std::int64_t> now_ms{0};
  std::atomic<bool> has_hold{true};
};

TEST_F(file_transfer_test, ends_a_stalled_upload_and_keeps_no_part) {
  options.times.body = std::chrono::milliseconds{20};
  EXPECT_EQ(exchange(put_head(100'000) + std::string(70'000, 'x')).status,
            408U);
  EXPECT_FALSE(has_drafts());
  EXPECT_FALSE(has_stored_files(folder));
}

TEST_F(file_transfer_test, accepts_an_upload_until_its_address_expires) {
  now_ms = 601'000;
  EXPECT_NE(exchange(put_head(1) + "x").body.find("address_expired"),
            std::string::npos);
  now_ms = 600'999;
  EXPECT_EQ(exchange(put_head(1) + "x").status, 200U);
  EXPECT_TRUE(has_stored_files(folder));
  EXPECT_EQ(options.files->uploaded_bytes, 1U);
}

TEST_F(file_transfer_test, rejects_a_transfer_beyond_the_limit_of_the_node) {
  test::raw_client first{client_port()};
  first.write(put_head(1, "Expect: 100-continue\r\n"));
  ASSERT_EQ(first.read_head().status, 100U);
  const auto get = text(
    "GET", download_signer{disk_location{"/files/", "secret"}, 0}.url_of(key),
    "");
  const auto second = exchange(get);
  EXPECT_EQ(second.status, 503U);
  EXPECT_NE(second.head.find("Retry-After: 1"), std::string::npos);
  first.write("x");
  EXPECT_EQ(first.read().status, 200U);
  EXPECT_EQ(exchange(get).body, "x");
}

TEST_F(file_transfer_test, counts_running_uploads_against_the_free_space) {
  // The margins are wide, because other programs use the disk too.
  const auto most = std::filesystem::space(folder).available / 3 * 2;
  auto& disk = *options.disk;
  {
    const disk_files::reservation running{disk, most};
    EXPECT_TRUE(disk.admits_reserved(most));
    EXPECT_FALSE(disk.admits(most));
    disk.check_space();
    EXPECT_FALSE(options.files->is_full) << "only a huge file does not fit";
    const disk_files::reservation further{disk, most};
    EXPECT_FALSE(disk.admits(most));
    EXPECT_TRUE(options.files->is_full);
    disk.check_space();
    EXPECT_TRUE(options.files->is_full);
  }
  disk.check_space();
  EXPECT_FALSE(options.files->is_full);
  EXPECT_TRUE(disk.admits(most));
  options.files->backups_share_disk = true;
  EXPECT_FALSE(disk.admits(most));
}

TEST_F(file_transfer_test, reserves_the_size_of_one_address_only_once) {
  allow_transfers(8);
  const auto most = std::filesystem::space(folder).available / 3 * 2;
  const auto first = begin_upload(most);
  const auto second = begin_upload(most);
  EXPECT_TRUE(options.disk->admits(1));
  EXPECT_FALSE(options.disk->admits(most));
  first->write(std::string(64 << 10, 'x'));
  EXPECT_EQ(first->read().status, 410U);
  EXPECT_FALSE(options.disk->admits(most)) << "the second one still runs";
  second->close();
}

TEST_F(file_transfer_test, counts_an_ipv6_network_as_one_client) {
  allow_transfers(2);
  jindou::test::edit(options.config)->gateway.trusted_proxies = "127.0.0.1";
  const auto from
    = [](const std::string& x) { return "X-Forwarded-For: " + x + "\r\n"; };
  const auto first = begin_upload(1, from("2001:db8::1"));
  EXPECT_EQ(exchange(put_head(1, from("2001:db8::2")) + "x").status, 429U);
  EXPECT_EQ(exchange(put_head(1, from("2001:db8:0:1::2")) + "x").status, 200U);
  first->close();
}

TEST_F(file_transfer_test, stores_no_upload_whose_key_is_revoked) {
  const auto running = begin_upload(1);
  has_hold = false;
  running->write("x");
  EXPECT_EQ(running->read().status, 410U);
  EXPECT_EQ(exchange(put_head(1, "Expect: 100-continue\r\n")).status, 410U);
  EXPECT_FALSE(has_drafts() || has_stored_files(folder));
}

TEST_F(file_transfer_test, publishes_no_draft_that_a_deletion_has_removed) {
  incoming_file removed{folder, key};
  incoming_file other{folder, key + ".png"};
  ASSERT_FALSE(removed.create() || other.create() || removed.append("x"));
  ASSERT_FALSE(remove_drafts(folder, key));
  EXPECT_EQ(removed.append("x"), std::errc::operation_canceled);
  EXPECT_EQ(removed.publish(), std::errc::operation_canceled);
  EXPECT_FALSE(has_stored_files(folder));
  EXPECT_FALSE(other.publish());
}

TEST_F(file_transfer_test, applies_reloaded_public_url) {
  options.demo_client_api = "http://node:5002";
  constexpr std::string_view body
    = R"({"login_uid":"ann","channel_id":"g","channel_type":2,"size":9})";
  EXPECT_NE(post("/file/upload", body).body.find("\"http://node:5002/files/"),
            std::string::npos);
  jindou::test::edit(options.config)->files.public_url = "https://a.example/f/";
  EXPECT_NE(post("/file/upload", body).body.find("\"https://a.example/f/"),
            std::string::npos);
}

} // namespace

} // namespace jindou::actors::http
