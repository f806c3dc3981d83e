#include "messages/basics/try.hpp"
#include "storage/log/log_store_inner.hpp"

// The functions of `log_store` that receive and install snapshots.

namespace jindou::storage {

result<void> log_store::write_snapshot(const snapshot_write& x) {
  TRY(inner_->snapshots.write(x, inner_->next));
  if (x.first)
    inner_->upgraded(x.level);
  return {};
}

result<installed_replica>
log_store::install_snapshot(const snapshot_install& x) {
  auto old = inner_->replicas.find(x.group);
  state_change covers_all;
  covers_all.group = x.group;
  covers_all.applied = index_max;
  install_context context{inner_->next, inner_->clean_pos_with(covers_all)};
  context.was_blank
    = old != inner_->replicas.end() && old->second.runs.last() == 1;
  auto res = inner_->snapshots.install(x, context);
  TRY(res);
  inner_->replicas.insert_or_assign(
    x.group,
    writable_replica{res->start.row.rep, tail_runs{res->start.cut.applied}});
  TRY(look_at_files());
  return res;
}

void log_store::discard_snapshot(group_id group) {
  inner_->snapshots.discard(group);
}

result<bool> log_store::delete_unused_rows() {
  auto more = inner_->snapshots.delete_unused_rows();
  inner_->erased_in_wal = inner_->erased_in_wal || (more && *more);
  return more;
}

bool log_store::has_unused_rows() {
  auto all = read_unused_reps(inner_->db);
  return all && !all->empty();
}

bool log_store::is_stale(const state_change& x) const {
  return inner_->is_stale(x);
}

bool log_store::inner::is_stale(const state_change& x) const {
  auto i = replicas.find(x.group);
  return x.what != state_change::kind::note && x.rep != 0 && i != replicas.end()
         && i->second.rep != x.rep;
}

} // namespace jindou::storage
