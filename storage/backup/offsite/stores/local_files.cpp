#include "storage/backup/offsite/stores/local_files.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_folder.hpp"

#include <cerrno>
#include <span>
#include <unistd.h>

namespace jindou::storage::offsite {

result<std::string> read_next(plain_file& file, std::size_t bytes) {
  std::string res(bytes, '\0');
  TRY(n, file.read(std::as_writable_bytes(std::span{res})));
  res.resize(n);
  return res;
}

result<std::string> read_whole_file(const std::string& path,
                                    std::size_t bytes_max) {
  TRY(size, size_of_file(path));
  if (size > bytes_max)
    return failure(fault::corrupt, path + " is too large");
  TRY(file, plain_file::open(path, plain_file::mode::read));
  return read_next(file, size);
}

result<void> append_to_file(const std::string& path, std::string_view bytes) {
  TRY(make_folders_for(path));
  TRY(file,
      plain_file::open(path, size_of_file(path) ? plain_file::mode::append
                                                : plain_file::mode::create));
  return file.write(as_bytes(bytes));
}

} // namespace jindou::storage::offsite
