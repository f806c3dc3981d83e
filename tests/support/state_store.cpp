#include "tests/support/state_store.hpp"

#include <algorithm>

namespace jindou::storage {

static std::size_t groups_in(const start_report& report) {
  std::size_t res = 0;
  for (const auto& x : report.replicas)
    res = std::max<std::size_t>(res, x.row.group + 1);
  return res;
}

result<std::unique_ptr<state_store>>
state_store::open(const state_options& options, const start_report& report,
                  std::size_t row_journal_bytes) {
  auto db = state_connection::open(options);
  if (!db)
    return db.error();
  return std::unique_ptr<state_store>{
    new state_store(std::move(*db), options, report, row_journal_bytes)};
}

state_store::state_store(std::unique_ptr<state_connection> db,
                         const state_options& options,
                         const start_report& report,
                         std::size_t row_journal_bytes)
    : changes(groups_in(report), 16),
      db_(std::move(db)),
      damage_(options.damage),
      clean_(options.clean_bytes_max),
      rows_(options.clean_bytes_max),
      dedupe_(options.dedupe),
      salt_(options.salt),
      row_journal_bytes_(row_journal_bytes) {
  for (auto& x : report.replicas)
    if (x.healthy())
      put(x);
}

std::size_t state_store::put(const replica_start& x) {
  auto& owner = replicas_[x.row.group];
  auto i = static_cast<std::size_t>(std::ranges::find(all_, owner.get())
                                    - all_.begin());
  owner = std::make_unique<replica_store>(
    replica_context{&db_->tables, clean_, damage_.get(), rows_,
                    row_journal_bytes_, &changes},
    x, dedupe_, salt_);
  all_.resize(replicas_.size());
  all_[i] = owner.get();
  return i;
}

replica_store* state_store::find(group_id group) {
  auto i = replicas_.find(group);
  return i == replicas_.end() ? nullptr : i->second.get();
}

} // namespace jindou::storage
