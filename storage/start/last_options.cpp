#include "storage/start/last_options.hpp"

#include "messages/basics/try.hpp"

#include <sstream>
#include <utility>

namespace jindou::storage {

row_put last_options_row(const std::string& data_uuid,
                         const std::vector<std::string>& names) {
  auto text = data_uuid;
  for (const auto& x : names)
    text += ' ' + x;
  return {table::store_meta, {std::string{"last_options"}, std::move(text)}};
}

result<last_options> read_last_options(connection& db) {
  last_options res;
  statement row{db, "SELECT x.value, y.value FROM store_meta x, store_meta y "
                    "WHERE x.name = 'last_options' AND y.name = 'data_uuid'"};
  TRY(row.each([&] {
    std::istringstream in{std::string{row.text(0)}};
    std::string word;
    in >> word;
    // A restore gives the store another id.
    res.is_restored = word != row.text(1);
    while (in >> word)
      res.names.push_back(word);
  }));
  return res;
}

} // namespace jindou::storage
