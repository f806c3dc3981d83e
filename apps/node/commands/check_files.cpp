#include "apps/node/commands/check_files.hpp"

#include "apps/node/commands/restore_files.hpp"
#include "apps/node/start/store_fault.hpp"
#include "apps/node/wiring/files/file_lookup.hpp"
#include "configs/src/command_line.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/scheduling/thread_names.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/base/folders/awaited_uploads.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/chat/files/file_reads.hpp"
#include "storage/offline/offline_store.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <future>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace jindou::app {

namespace {

/// A request to a provider waits for the network most of the time.
constexpr std::size_t file_lookups_at_once = 8;

enum class file_verdict : std::uint8_t { sound, missing, damaged, unconfirmed };

struct checked_hold {
  file_hold hold;
  /// From a backup that has the file.
  std::optional<storage::file_sum> sum;
  file_verdict verdict = file_verdict::sound;
};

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
  explicit used_files_check(const configs::options& chosen)
      : chosen_(chosen),
        awaited_(storage::read_awaited_uploads(
          storage::awaited_uploads_path(chosen.node.data_dir))),
        copies_(file_store_of(chosen.files) == file_store::disk
                    && !chosen.backup.dir.empty()
                  ? backups_at(chosen.backup.dir, chosen)
                  : std::vector<storage::earlier_backup>{}) {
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
                       "uploaded: {}{}",
                       checked_, missing_, unconfirmed_,
                       damaged_ == 0 ? ""
                                     : fmt::format(", damaged: {}", damaged_));
  }

  bool found_faults() const {
    return missing_ + damaged_ != 0;
  }

private:
  /// Errors: why the state of the file is not known.
  result<file_verdict, std::string> look_at(const checked_hold& x) const {
    using namespace std::chrono_literals;
    const auto& key = x.hold.id.key;
    TRY(found,
        look_for_file(chosen_, key,
                      std::chrono::system_clock::now().time_since_epoch() / 1ms,
                      30s));
    const auto is_awaited = !x.sum && awaited_.contains(key);
    // A permanent hold begins before its upload, which may never have arrived.
    if (!found.exists)
      return is_awaited || (x.hold.uses == 0 && !x.sum)
               ? file_verdict::unconfirmed
               : file_verdict::missing;
    if (found.differs_from(x.hold.size))
      return is_awaited ? file_verdict::unconfirmed : file_verdict::damaged;
    if (!x.sum)
      return file_verdict::sound;
    const auto sum
      = storage::read_summed(files_folder_of(chosen_) + '/' + key, {});
    if (!sum && sum.error().what == storage::fault::readonly)
      return words_of(sum.error());
    return sum && *sum == *x.sum ? file_verdict::sound : file_verdict::damaged;
  }

  result<void, std::string> look_at_part(std::span<checked_hold> all,
                                         std::size_t first) const {
    for (auto i = first; i < all.size(); i += file_lookups_at_once) {
      TRY(verdict, look_at(all[i]));
      all[i].verdict = verdict;
    }
    return {};
  }

  result<void, std::string> check(std::span<const file_hold> holds) {
    std::vector<checked_hold> all;
    all.reserve(holds.size());
    for (const auto& x : holds) {
      const auto copy = copies_.find(x.id.key, x.size);
      all.push_back({x, copy ? std::optional{copy->sum} : std::nullopt});
    }
    std::vector<std::future<result<void, std::string>>> parts;
    parts.reserve(file_lookups_at_once);
    for (std::size_t i = 0; i < std::min(all.size(), file_lookups_at_once); ++i)
      parts.push_back(std::async(std::launch::async, [this, &all, i] {
        scheduling::name_this_thread("check-files");
        return look_at_part(all, i);
      }));
    for (auto& part : parts)
      TRY(part.get());
    for (const auto& x : all)
      note(x);
    return {};
  }

  void note(const checked_hold& x) {
    const auto print = [&x](const char* what, std::uint64_t& count) {
      ++count;
      std::printf("%s: %s of %s\n", what, visible(x.hold.id.key).c_str(),
                  visible(holder_in_words(x.hold)).c_str());
    };
    ++checked_;
    if (x.verdict == file_verdict::missing)
      print("missing", missing_);
    else if (x.verdict == file_verdict::damaged)
      print("damaged", damaged_);
    else if (x.verdict == file_verdict::unconfirmed)
      print("perhaps never uploaded", unconfirmed_);
  }

  const configs::options& chosen_;
  storage::awaited_uploads awaited_;
  storage::saved_copies copies_;
  std::uint64_t checked_ = 0;
  std::uint64_t missing_ = 0;
  std::uint64_t damaged_ = 0;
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
  return check.found_faults() ? configs::exit_damaged : configs::exit_ok;
}

} // namespace jindou::app
