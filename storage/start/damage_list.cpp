#include "storage/start/damage_list.hpp"

#include "messages/system/numbers.hpp"
#include "storage/log.hpp"

namespace jindou::storage {

namespace {

constexpr std::string_view log_prefix = "damaged log ";
constexpr std::string_view ix_prefix = "damaged ix ";

} // namespace

std::string words_of(const channel_key& channel, message_seq seq) {
  return "message " + std::to_string(seq) + " of channel "
         + std::to_string(channel.type) + "/" + channel.id;
}

std::string name_of(const damaged_row& x) {
  auto prefix = x.in == table::log ? log_prefix : ix_prefix;
  return std::string{prefix} + std::to_string(x.key);
}

row_put put_of(const damaged_row& x) {
  return {table::store_meta, {name_of(x), x.what}};
}

std::optional<damaged_row> damaged_row_of(std::string_view name,
                                          std::string_view what) {
  damaged_row res;
  res.in = name.starts_with(log_prefix) ? table::log : table::ix;
  auto prefix = res.in == table::log ? log_prefix : ix_prefix;
  if (!name.starts_with(prefix))
    return std::nullopt;
  const auto key = parse_number<decltype(res.key)>(name.substr(prefix.size()));
  if (!key)
    return std::nullopt;
  res.key = *key;
  res.what = what;
  return res;
}

damage_list::damage_list(const std::vector<damaged_row>& known, listener on_new)
    : on_new_(std::move(on_new)) {
  for (auto& x : known)
    rows_.emplace(std::pair{x.in, x.key}, x.what);
}

void damage_list::add(damaged_row x) {
  {
    std::lock_guard guard{mutex_};
    std::pair key{x.in, x.key};
    auto known = rows_.find(key);
    if (known == rows_.end() ? rows_.size() >= damaged_rows_max
                             : known->second == x.what)
      return;
    // Replace an existing description too. The check at startup can name only
    // the group, whereas a later read can name the message.
    rows_.insert_or_assign(key, x.what);
  }
  log().error("[message-damaged] cannot read {} because the stored data is "
              "corrupt. The node skips it and keeps running.",
              x.what);
  if (on_new_)
    on_new_(x);
}

std::vector<position> damage_list::positions() const {
  std::lock_guard guard{mutex_};
  std::vector<position> res;
  for (const auto& [key, what] : rows_)
    if (key.first == table::log)
      res.push_back(static_cast<position>(key.second));
  return res;
}

void damage_list::forget(position pos) {
  std::lock_guard guard{mutex_};
  rows_.erase({table::log, number(pos)});
}

bool damage_list::removed(position pos) {
  ++removals_;
  std::lock_guard guard{mutex_};
  return rows_.erase({table::log, number(pos)}) != 0;
}

std::vector<damaged_row> damage_list::removed(const row_drop_range& blocks) {
  std::lock_guard guard{mutex_};
  std::vector<damaged_row> res;
  auto end = rows_.upper_bound({blocks.from, blocks.last});
  for (auto i = rows_.lower_bound({blocks.from, blocks.first}); i != end;
       i = rows_.erase(i))
    res.push_back({blocks.from, i->first.second, i->second});
  return res;
}

void damage_list::replaced(const std::vector<damaged_row>& rows) {
  ++removals_;
  std::lock_guard guard{mutex_};
  for (const auto& x : rows)
    rows_.erase({x.in, x.key});
}

std::size_t damage_list::size() const {
  std::lock_guard guard{mutex_};
  return rows_.size();
}

std::string damage_list::first() const {
  std::lock_guard guard{mutex_};
  return rows_.empty() ? std::string{} : rows_.begin()->second;
}

} // namespace jindou::storage
