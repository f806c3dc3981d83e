#pragma once

#include "storage/backup/offsite/age/age_key.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

/// The file format age, version 1 (https://age-encryption.org/v1).
namespace jindou::storage::offsite {

/// The plain text of each chunk but the last has this size.
constexpr std::size_t age_chunk_bytes = 65'536;

class age_writer {
public:
  /// `bytes_expected` is about the size of the plain text.
  explicit age_writer(const age_key& key, std::size_t bytes_expected = 0);

  void add(std::string_view plain);

  /// Returns the file.
  result<std::string> finish();

private:
  void seal_chunk(bool is_last);

  std::string payload_key_;
  std::string chunk_;
  std::uint64_t chunks_ = 0;
  std::string file_;
  bool is_good_ = false;
};

/// Passes each chunk of a file to `each`, after it has verified that chunk.
/// Errors: `fault::corrupt`, also for another key, and those of `each`.
result<void>
read_age_file(const age_key& key, std::string_view file,
              const std::function<result<void>(std::string_view)>& each);

} // namespace jindou::storage::offsite
