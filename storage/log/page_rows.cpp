#include "storage/log/page_rows.hpp"

#include "messages/basics/try.hpp"

namespace jindou::storage {

result<void> read_page_rows(reader& from, log_page_request& x) {
  constexpr std::size_t page_bytes_max = 512 << 10;
  std::vector<position> positions;
  positions.reserve(x.rows.size());
  for (auto& row : x.rows)
    positions.push_back(row.pos);
  for (auto n = positions.size();; n /= 2) {
    auto records
      = from.records({positions.data(), n}, n > 1 ? page_bytes_max : SIZE_MAX);
    if (!records && records.error().what == fault::full && n > 1)
      continue;
    TRY(records);
    x.page.more = x.page.more || n < positions.size();
    x.keep_rows(n);
    for (std::size_t i = 0; i < n; ++i)
      x.rows[i].record = std::move((*records)[i]);
    return {};
  }
}

} // namespace jindou::storage
