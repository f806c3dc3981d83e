#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

constexpr std::string_view pem_begin = "-----BEGIN ";

struct pem_block {
  /// Such as `PUBLIC KEY`.
  std::string label;
  /// It is empty if the block is incomplete or not base64.
  std::string der;
};

/// Returns the blocks of a text in PEM. Lines can be indented or joined, or end
/// with the two characters `\n`, as they do in environment variables. It skips
/// lines that begin with `#`. Pure.
std::vector<pem_block> pem_blocks(std::string_view text);

} // namespace jindou::actors
