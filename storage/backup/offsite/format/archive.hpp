#pragma once

#include "storage/backup/offsite/format/object_codec.hpp"
#include "storage/backup/offsite/format/object_names.hpp"
#include "storage/backup/offsite/stores/offsite_access.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace jindou::storage::offsite {

/// Returns the time for names. Units: ms since 1970.
using clock_fun = std::function<std::uint64_t()>;

/// An object store with its key. Only one thread at a time may use it.
class archive {
public:
  archive(std::unique_ptr<object_store> store, age_key key,
          cancel_check is_cancelled, clock_fun clock);

  /// It uses the clock of the machine.
  explicit archive(const offsite_access& access,
                   const cancel_check& is_cancelled = {});

  /// Returns 32 hexadecimal digits that only the key's owner can compute.
  std::string keyed_hash(std::string_view text) const;

  std::uint64_t key_id() const {
    return id_in(keyed_hash("key").substr(0, 8));
  }

  std::uint64_t now_ms() const {
    return clock_();
  }

  /// Lists `history/`, in the order of the names.
  /// Errors: also `fault::foreign` if all objects have another key.
  result<object_list> history();

  std::string new_name(const run_id& run, const object_kind& kind) const;

  /// Writes an object below `history/`.
  result<void> add(const run_id& run, const object_kind& kind,
                   std::string_view previous, std::string_view content);

  result<void> put(const std::string& name, std::string_view previous,
                   std::string_view content);
  result<opened_object> get(const std::string& name);

  /// Errors: also `fault::corrupt` if the object has another predecessor.
  result<std::string> get_after(const std::string& name,
                                std::string_view previous);

  result<void> remove(const std::string& name);

  result<void> list(const std::string& folder,
                    const object_store::visitor& each);

private:
  result<void> check_cancelled() const;

  std::unique_ptr<object_store> store_;
  age_key key_;
  std::string name_key_;
  cancel_check is_cancelled_;
  clock_fun clock_;
};

/// Returns a number for a run, a chain or a base.
std::uint64_t random_id();

} // namespace jindou::storage::offsite
