#include "storage/store_size.hpp"

#include "messages/basics/try.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <filesystem>

namespace jindou::storage {

result<store_size> size_of_pages(connection& db) {
  statement row{db, "SELECT (page_count - freelist_count) * page_size, "
                    "freelist_count * page_size FROM pragma_page_count, "
                    "pragma_freelist_count, pragma_page_size"};
  TRY(row.step());
  return store_size{static_cast<std::uint64_t>(row.integer(0)),
                    static_cast<std::uint64_t>(row.integer(1))};
}

result<store_size> size_of_store(const std::string& dir) {
  TRY(db, connection::open({.path = dir + "/store.db", .read_only = true}));
  TRY(pages, size_of_pages(db));
  auto bytes_of = [&dir](const char* name) {
    std::error_code missing;
    auto res = std::filesystem::file_size(dir + name, missing);
    return missing ? 0 : res;
  };
  return store_size{pages.used, pages.reusable, bytes_of("/store.db-wal"),
                    bytes_of("/reserve")};
}

} // namespace jindou::storage
