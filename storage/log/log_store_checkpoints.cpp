// The WAL checkpoints of `log_store`.

#include "messages/basics/mutant.hpp"
#include "messages/basics/try.hpp"
#include "messages/scheduling/hand_over.hpp"
#include "storage/log/log_store.hpp"
#include "storage/log/log_store_inner.hpp"

#include <chrono>
#include <optional>

namespace jindou::storage {

namespace {

/// How long the WAL checkpoint after an erasure waits for readers. The reads of
/// this node are shorter. A longer read delays the erasure instead of SENDs.
constexpr std::chrono::milliseconds erasure_patience{3};

} // namespace

std::uint32_t log_store::wal_pages() const {
  return inner_->db.wal_pages();
}

std::uint32_t log_store::pages_written() const {
  return inner_->db.pages_written();
}

std::uint64_t log_store::page_bytes() const {
  return inner_->db.page_bytes();
}

std::uint64_t log_store::free_page_bytes() {
  const auto bytes
    = inner_->db.number("SELECT freelist_count * page_size FROM "
                        "pragma_freelist_count, pragma_page_size");
  return bytes ? static_cast<std::uint64_t>(*bytes) : 0;
}

result<checkpoint_state> log_store::checkpoint() {
  return inner_->db.checkpoint(checkpoint_mode::passive);
}

result<bool> log_store::checkpoint_erased() {
  if (!inner_->erased_in_wal)
    return true;
  TRY(done, inner_->db.checkpoint(checkpoint_mode::truncate, erasure_patience));
  inner_->erased_in_wal = !done.emptied;
  return done.emptied;
}

result<std::optional<checkpoint_state>> log_store::checkpoint_if_due() {
  JINDOU_MUTANT_POINT("ack-before-commit", linger();
                      static_cast<void>(kept<transaction>()->commit());
                      kept<transaction>().reset());
  auto due = inner_->plan.take(inner_->db.wal_pages());
  if (!due)
    return std::optional<checkpoint_state>{};
  scheduling::hand_over_ready_actors(); // The last commit is not yet reported.
  auto done = inner_->db.checkpoint(*due);
  JINDOU_MUTANT_POINT("fsync-retried",
                      if (!done) done = inner_->db.checkpoint(*due));
  JINDOU_MUTANT_POINT("checkpoint-ignored",
                      return std::optional<checkpoint_state>{});
  TRY(done);
  return std::optional{*done};
}

} // namespace jindou::storage
