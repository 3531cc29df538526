import { charge } from './db.cjs';

export const billing = ({ pool }) => {
  return async (record) => {
    await charge(pool, record.value);
    await record.commitOffset();
  };
};
