#include "storage/backup/offsite/format/archive.hpp"

#include "messages/basics/try.hpp"
#include "messages/system/crypto.hpp"
#include "messages/system/time.hpp"
#include "messages/text/hex.hpp"
#include "storage/backup/offsite/age/primitives.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage::offsite {

namespace {

/// They take about 500 MB. A node whose deletions pause writes 8,640 a day.
constexpr std::size_t history_objects_max = 1'000'000;

} // namespace

archive::archive(std::unique_ptr<object_store> store, age_key key,
                 cancel_check is_cancelled, clock_fun clock)
    : store_(std::move(store)),
      key_(std::move(key)),
      name_key_(
        derived_key(key_.secret, {}, "jindou-object-names", age_key_bytes)),
      is_cancelled_(std::move(is_cancelled)),
      clock_(std::move(clock)) {
  // nop
}

archive::archive(const offsite_access& access, const cancel_check& is_cancelled)
    : archive(access.open_store(is_cancelled), access.key, is_cancelled,
              machine_clock_ms) {
  // nop
}

std::string archive::keyed_hash(std::string_view text) const {
  return hex_of(as_bytes(hmac_sha256(name_key_, text))).substr(0, 32);
}

result<object_list> archive::history() {
  object_list res;
  auto has_other_key = false;
  TRY(list(std::string{history_root},
           [&, own = key_id()](std::string_view name, std::uint64_t bytes) {
             auto x = parse_object_name(name);
             has_other_key = has_other_key || (x && x->run.key_id != own);
             if (x && x->run.key_id == own && res.size() < history_objects_max)
               res.emplace_back(*std::move(x)).bytes = bytes;
           }));
  if (res.size() == history_objects_max)
    return failure(fault::io, "the off-site copy has too many objects");
  if (res.empty() && has_other_key)
    return failure(fault::foreign,
                   "the off-site copy was made with another key. Name that key "
                   "in backup.key-file. A new key needs a new folder in "
                   "backup.url");
  std::ranges::sort(res, {}, &stored_object::name);
  return res;
}

std::string archive::new_name(const run_id& run,
                              const object_kind& kind) const {
  return name_of(run, std::max(now_ms(), run.started_ms), kind);
}

result<void> archive::add(const run_id& run, const object_kind& kind,
                          std::string_view previous, std::string_view content) {
  return put(new_name(run, kind), previous, content);
}

result<void> archive::put(const std::string& name, std::string_view previous,
                          std::string_view content) {
  TRY(check_cancelled());
  TRY(bytes, seal_object(key_, name, previous, content));
  return store_->put(name, std::move(bytes));
}

result<opened_object> archive::get(const std::string& name) {
  TRY(check_cancelled());
  TRY(bytes, store_->get(name));
  return open_object(key_, name, bytes);
}

result<std::string> archive::get_after(const std::string& name,
                                       std::string_view previous) {
  TRY(got, get(name));
  if (got.previous != previous)
    return failure(fault::corrupt, "the object " + name
                                     + " does not continue the one before it");
  return std::move(got.content);
}

result<void> archive::remove(const std::string& name) {
  TRY(check_cancelled());
  return store_->remove(name);
}

result<void> archive::list(const std::string& folder,
                           const object_store::visitor& each) {
  TRY(check_cancelled());
  return store_->list(folder, each);
}

result<void> archive::check_cancelled() const {
  if (is_cancelled_ && is_cancelled_())
    return failure(fault::io, "the work was cancelled");
  return {};
}

std::uint64_t random_id() {
  return id_in(random_hex(8));
}

} // namespace jindou::storage::offsite
