#include "apps/node/commands/check_files.hpp"

#include "actors/http/api/files/url_signer.hpp"
#include "apps/node/files/bucket_client.hpp"
#include "apps/node/start/store_fault.hpp"
#include "configs/src/command_line.hpp"
#include "messages/basics/visible_text.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/files/file_status.hpp"
#include "storage/copies/file_folder.hpp"
#include "storage/offline/offline_store.hpp"
#include "storage/state/reads/file_reads.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <future>
#include <span>
#include <string>
#include <vector>

namespace jindou::app {

namespace {

/// Says whether a file exists, or why that is not known.
using file_presence = result<bool, std::string>;

/// A request to a provider waits for the network most of the time.
constexpr std::size_t file_lookups_at_once = 8;

file_presence look_on_disk(const std::string& dir, const std::string& key) {
  const auto size = storage::size_of_file(dir + '/' + key);
  if (size || size.error().what == storage::fault::not_found)
    return static_cast<bool>(size);
  return words_of(size.error());
}

/// It reads one byte, because the response to HEAD has no error code. A wrong
/// address would then look like a missing file.
file_presence look_in_bucket(option_sections::files files,
                             const std::string& key) {
  using namespace std::chrono_literals;
  const auto is_direct = !files.delete_url.empty();
  if (is_direct)
    files.bucket_url = files.delete_url;
  const actors::http::url_signer signer{files,
                                        std::chrono::system_clock::now()};
  const auto got = send_to_bucket(
    {"GET", signer.sign({"GET", key, 600s}), {{"Range", "bytes=0-0"}}}, 30s);
  // An empty file has no first byte.
  if (got.status == 200 || got.status == 206 || got.status == 416)
    return true;
  // AWS denies the read of a missing file to a key that may not list files.
  const auto code = actors::http::store_code_in(got.body);
  if (code == "NoSuchKey" || code == "AccessDenied")
    return false;
  return actors::http::store_failure(got, is_direct ? "files.delete-url"
                                                    : "files.bucket-url");
}

std::string holder_in_words(const file_hold& x) {
  if (x.id.holder.kind == keyed::holder_kind::report)
    return "report " + x.id.holder.id;
  if (x.id.holder.kind != keyed::holder_kind::chat)
    return "a profile";
  if (x.chat.id.empty())
    return "a chat";
  return fmt::format("channel {}/{}", unsigned{x.chat.type}, x.chat.id);
}

class used_files_check {
public:
  explicit used_files_check(const configs::options& chosen) : chosen_(chosen) {
    // nop
  }

  result<void, std::string> check_group(storage::replica_store& group) {
    for (keyed::hold_id from;;) {
      auto page = storage::view_of(
        fetch_holds{group.group(), from, "", fetched_holds_max, true}, group);
      if (!page)
        return words_of(page.error());
      const auto is_last = page->size() < fetched_holds_max;
      if (!is_last) {
        from = page->back().id;
        page->pop_back();
      }
      std::erase_if(*page, [](const file_hold& x) {
        return x.phase != keyed::hold_phase::used;
      });
      if (auto done = check(*page); !done || is_last)
        return done;
    }
  }

  std::string summary() const {
    return fmt::format("{} holds checked, missing: {}, perhaps never "
                       "uploaded: {}",
                       checked_, missing_, unconfirmed_);
  }

  bool found_missing() const {
    return missing_ != 0;
  }

private:
  file_presence look_for(const std::string& key) const {
    // The key becomes a path, and can come from a corrupt store.
    if (!is_file_key(key))
      return false;
    if (file_store_of(chosen_.files) == file_store::disk)
      return look_on_disk(files_folder_of(chosen_), key);
    return look_in_bucket(chosen_.files, key);
  }

  result<void, std::string> check(std::span<const file_hold> all) {
    using absent_holds = result<std::vector<file_hold>, std::string>;
    const auto find_absent = [&](std::size_t first) -> absent_holds {
      std::vector<file_hold> res;
      for (auto i = first; i < all.size(); i += file_lookups_at_once) {
        const auto exists = look_for(all[i].id.key);
        if (!exists)
          return exists.error();
        if (!*exists)
          res.push_back(all[i]);
      }
      return res;
    };
    std::vector<std::future<absent_holds>> parts;
    parts.reserve(file_lookups_at_once);
    for (std::size_t i = 0; i < std::min(all.size(), file_lookups_at_once); ++i)
      parts.push_back(std::async(std::launch::async, find_absent, i));
    for (auto& part : parts) {
      const auto absent = part.get();
      if (!absent)
        return absent.error();
      for (const auto& x : *absent)
        print_absent(x);
    }
    checked_ += all.size();
    return {};
  }

  /// A permanent hold begins before its upload, which may never have arrived.
  void print_absent(const file_hold& x) {
    ++(x.uses == 0 ? unconfirmed_ : missing_);
    std::printf("%s: %s of %s\n",
                x.uses == 0 ? "perhaps never uploaded" : "missing",
                visible(x.id.key).c_str(), visible(holder_in_words(x)).c_str());
  }

  const configs::options& chosen_;
  std::uint64_t checked_ = 0;
  std::uint64_t missing_ = 0;
  std::uint64_t unconfirmed_ = 0;
};

int end_file_check(int code, const std::string& why) {
  return configs::finish({code, "jindou-node: " + visible(why) + "\n"});
}

} // namespace

int check_files(const configs::options& chosen) {
  if (file_store_of(chosen.files) == file_store::none)
    return end_file_check(configs::exit_config,
                          "--check-files needs files.dir or files.bucket-url");
  const auto& dir = chosen.node.data_dir;
  std::string damage;
  auto store = storage::offline_store::open(
    dir, window_of(chosen), [&](const std::string& x) { damage = x; });
  if (!store)
    return end_file_check(store_fault(dir, store.error()).code,
                          dir + ": " + words_of(store.error()));
  if (!damage.empty())
    return end_file_check(configs::exit_disk,
                          "the store is corrupt, so its holds are not known: "
                            + damage);
  used_files_check check{chosen};
  for (auto& [id, group] : (*store)->replicas())
    if (auto done = check.check_group(group); !done)
      return end_file_check(configs::exit_failed,
                            "cannot check the files: " + done.error());
  std::puts(check.summary().c_str());
  return check.found_missing() ? configs::exit_damaged : configs::exit_ok;
}

} // namespace jindou::app
