// What a `local_source` can say without reading its whole log.

#include "messages/basics/try.hpp"
#include "storage/backup/log/history/history_tip.hpp"
#include "storage/backup/restore/sources/local_source.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace jindou::storage {

namespace {

void add_tip(const backup_log::history_tip& x, restorable_span& to) {
  to.end = x.end;
  to.end_ms = std::max(to.end_ms, x.last_ms);
  to.position = std::max(to.position, x.position);
  to.tally = x.tally;
  to.descent = x.header.descent;
}

/// Returns the histories of all nodes that use `backup_dir`.
std::vector<backup_log::history_folder>
histories_below(const std::string& backup_dir) {
  std::vector<backup_log::history_folder> res;
  std::error_code code;
  for (std::filesystem::directory_iterator i{backup_dir, code};
       !code && i != end(i); i.increment(code))
    for (auto& x : backup_log::histories_in(i->path()))
      res.push_back(std::move(x));
  return res;
}

} // namespace

result<std::vector<restorable_span>> local_source::ends() {
  TRY(all, find_bases());
  std::ranges::sort(all, {}, [](const base& x) { return x.manifest.made; });
  std::vector<restorable_span> res;
  for (const auto& x : all) {
    const auto& id = x.manifest.log.history;
    auto span = std::ranges::find(res, id, &restorable_span::id);
    if (id.empty() || span == res.end()) {
      const auto name = std::filesystem::path{x.dir}.filename().string();
      span = res.insert(res.end(), {.history = id.empty() ? name : id,
                                    .data_uuid = x.data_uuid,
                                    .node = x.node,
                                    .bases_ms = {},
                                    .id = id});
      if (const auto tip = id.empty()
                             ? std::nullopt
                             : backup_log::read_history_tip({x.log_dir, id}))
        add_tip(*tip, *span);
    }
    span->bases_ms.push_back(x.manifest.made);
    span->end_ms = std::max(span->end_ms, x.manifest.made);
    span->position = std::max(span->position, x.position);
  }
  return res;
}

result<std::vector<restorable_span>> local_source::remains() {
  TRY(bases, find_bases());
  std::vector<restorable_span> res;
  for (const auto& x : histories_below(path_)) {
    const auto has_base = std::ranges::any_of(
      bases, [&x](const base& y) { return y.manifest.log.history == x.id(); });
    if (const auto tip = has_base ? std::nullopt : read_history_tip(x)) {
      res.push_back({.history = x.id(),
                     .data_uuid = tip->header.data_uuid,
                     .bases_ms = {tip->header.begun_ms},
                     .id = x.id()});
      add_tip(*tip, res.back());
    }
  }
  return res;
}

} // namespace jindou::storage
