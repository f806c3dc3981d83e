#include "storage/backup/restore/replayed_files.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "storage/backup/base/folders/file_list.hpp"
#include "storage/backup/log/history/history_reader.hpp"

#include <optional>
#include <utility>
#include <variant>

namespace jindou::storage::backup_log {

namespace {

history_reader log_after_base(const replayed_backup& x) {
  return {{x.order.log_dir, x.base.log.history}, x.base.log.segment};
}

/// Calls `f` for each `Command`, and with its time of arrival.
template <class Command>
void each_logged(const batch& in, const auto& f) {
  for (const auto& run : in.runs)
    for (const auto& rec : run.records) {
      const auto head = record::peek(rec.span());
      if (head.kind != record::kind::command
          || command::op{head.op} != Command::declared.code)
        continue;
      if (const auto x = command::decode(rec.span()))
        f(std::get<Command>(*x), run.time_ms);
    }
}

class needed_files {
public:
  needed_files(const replayed_backup& from, const progress_fun& progress)
      : from_(from),
        progress_(progress),
        holds_(from.store_dir, from.order.window),
        awaited_(
          read_awaited_uploads(copy_awaited_uploads_path(from.base_dir))) {
    // nop
  }

  result<void> offer_base(const file_taker& take) {
    const auto& all = from_.base.files;
    if (all.count == 0)
      return {};
    std::uint64_t bytes = 0;
    return each_listed_file(
      from_.base_dir, all, [&](const listed_file& x) -> result<void> {
        TRY(offer(copy_files_path(from_.base_dir), x, take));
        bytes += x.sum.bytes;
        if (!progress_(bytes, all.bytes))
          return cancelled_work();
        return {};
      });
  }

  /// The replay has already reported the corruption that matters.
  result<void> offer_log(const file_taker& take) {
    auto log = log_after_base(from_);
    for (auto next = log.next(); next && *next; next = log.next()) {
      note_uploads(**next);
      for (const auto& x : (*next)->files) {
        awaited_.remove(x.key);
        TRY(offer(log.folder().files_folder(log.segment()),
                  {x.key, {x.bytes, x.crc}}, take));
      }
      if (!progress_(log.bytes_read(), log.bytes_in_all()))
        return cancelled_work();
    }
    return {};
  }

  result<replayed_files> count_lacking(const std::string& files_dir,
                                       const restored_files& copied) {
    replayed_files res{copied};
    res.counts.corrupt = unused_failures_;
    for (auto x = holds_.after(""); !x || *x; x = holds_.after((*x)->key)) {
      TRY(x);
      const auto& held = **x;
      const auto size = size_of_file(files_dir + '/' + held.key);
      if (!size && awaited_.contains(held.key)) {
        res.awaited.add(held.key, held.size);
        res.unconfirmed += held.is_used ? 1 : 0;
      } else if (held.is_lacking(size ? std::optional{*size} : std::nullopt)) {
        ++res.counts.corrupt;
      }
    }
    return res;
  }

private:
  void note_uploads(const batch& in) {
    each_logged<command::hold_put>(in, [this](const auto& x, auto time_ms) {
      if (x.is_upload && time_ms <= from_.order.until_ms
          && !is_in_base(x.id.key))
        awaited_.add(x.id.key, x.size);
    });
  }

  /// The log can begin before the end of the base.
  bool is_in_base(const std::string& key) const {
    return is_file_key(key)
           && size_of_file(copy_files_path(from_.base_dir) + '/' + key);
  }

  result<void> offer(const std::string& folder, const listed_file& x,
                     const file_taker& take) {
    auto is_used = false;
    // Other keys need no hold, and the node never deletes their files.
    if (is_managed_key(x.key)) {
      TRY(held, holds_.find(x.key));
      if (!held || held->is_lacking(x.sum.bytes))
        return {};
      is_used = held->is_used;
    }
    TRY(is_sound, take(folder + '/' + x.key, x));
    unused_failures_ += is_sound || is_used ? 0 : 1;
    return {};
  }

  const replayed_backup& from_;
  const progress_fun& progress_;
  stored_holds holds_;
  awaited_uploads awaited_;
  /// The corrupt copies that `count_lacking` cannot find.
  std::uint64_t unused_failures_ = 0;
};

} // namespace

result<replayed_files> restore_replayed_files(const replayed_backup& from,
                                              const std::string& files_dir,
                                              const progress_fun& progress) {
  needed_files all{from, progress};
  const auto offer = [&all](const file_taker& take) -> result<void> {
    TRY(all.offer_base(take));
    return all.offer_log(take);
  };
  TRY(copied, restore_offered_files(files_dir, offer));
  return all.count_lacking(files_dir, copied);
}

result<std::uint64_t> count_deleted_files(const replayed_backup& from) {
  stored_holds holds{from.store_dir, from.order.window};
  result<std::uint64_t> res{0};
  const auto count = [&](const command::holds_sweep& x, auto time_ms) {
    for (const auto& one : x.holds) {
      if (!res || time_ms <= from.order.until_ms
          || one.result != command::sweep_result::file_deleted_and_counted)
        continue;
      const auto held = holds.find(one.id.key);
      res = held ? result<std::uint64_t>{*res + (*held ? 1 : 0)} : held.error();
    }
  };
  auto log = log_after_base(from);
  for (auto next = log.next(); res && next && *next; next = log.next())
    each_logged<command::holds_sweep>(**next, count);
  return res;
}

} // namespace jindou::storage::backup_log
